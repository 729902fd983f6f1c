package dev.parley.libp2p.gossipsub;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A decoded RPC, without unknown topics; [RpcReader] bounds every list.
final class Rpc {

  final List<Subscription> subscriptions = new ArrayList<>(0);
  final List<EncodedMessage> messages = new ArrayList<>(4);
  final List<Announcement> announcements = new ArrayList<>(0);
  final List<MessageId> wanted = new ArrayList<>(0);
  final List<JoinedTopic> grafts = new ArrayList<>(0);
  final List<Prune> prunes = new ArrayList<>(0);
  final List<MessageId> unwanted = new ArrayList<>(0);

  /// The number of messages and control messages for unknown topics.
  int unknownTopics;

  /// The number of ids and peers ignored because of a limit.
  int surplus;

  /// A SUBSCRIBE or UNSUBSCRIBE.
  ///
  /// @param topic null if this host hasn't joined the topic
  /// @param hash the hash of the topic's name
  record Subscription(@Nullable JoinedTopic topic, long hash, boolean subscribe) {}

  /// An IHAVE: the ids of a topic's messages that a peer offers.
  record Announcement(JoinedTopic topic, List<MessageId> ids) {}

  /// A PRUNE.
  ///
  /// @param backoffSeconds unsigned; 0 if absent
  record Prune(JoinedTopic topic, long backoffSeconds, List<PeerHint> peers) {}

  /// A peer from peer exchange; the record may be empty.
  record PeerHint(byte[] peer, byte[] signedRecord) {}
}
