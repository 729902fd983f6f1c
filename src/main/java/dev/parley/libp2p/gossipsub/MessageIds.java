package dev.parley.libp2p.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Digests;
import dev.parley.libp2p.pubsub.PubSubMessage;
import java.util.Arrays;

/// Common functions for message ids.
public final class MessageIds {

  private MessageIds() {}

  /// The publisher's peer id and the sequence number: the specification's default.
  public static byte[] publisherAndSequence(PubSubMessage message) {
    byte[] from = requireNonNull(message.from()).bytes();
    byte[] sequence = message.sequence();
    byte[] id = Arrays.copyOf(from, from.length + sequence.length);
    System.arraycopy(sequence, 0, id, from.length, sequence.length);
    return id;
  }

  public static byte[] sha256OfData(PubSubMessage message) {
    return Digests.sha256(message.data().getBytes());
  }
}
