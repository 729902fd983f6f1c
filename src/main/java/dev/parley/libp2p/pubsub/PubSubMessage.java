package dev.parley.libp2p.pubsub;

import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.buffer.Buffer;
import org.jspecify.annotations.Nullable;

/// An immutable message of a topic.
public interface PubSubMessage {

  String topic();

  /// Returns the message's payload, which the caller must not modify.
  Buffer data();

  int dataLength();

  /// The publisher, proven by the signature; null if messages are not signed.
  @Nullable PeerId from();

  /// The publisher's sequence number, 8 bytes; empty if messages are not signed.
  byte[] sequence();

  /// Returns the peer that forwarded the message, or this host for its own messages.
  PeerId receivedFrom();

  /// The message id, by which duplicates are found; empty inside the function that computes it.
  byte[] id();
}
