package dev.parley.libp2p.gossipsub;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.gossipsub.EncodedMessage.Parts;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.keys.PublicKey;
import dev.parley.libp2p.pubsub.Validation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Signs the host's messages and verifies those of others, by the signing policy.
final class Authenticity {

  private static final byte[] PREFIX = "libp2p-pubsub:".getBytes(StandardCharsets.UTF_8);
  private static final int SEQUENCE_LENGTH = 8;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final boolean signed;
  private final PrivateKey key;
  private final Loop loop;
  private long lastSequence;

  Authenticity(SigningPolicy policy, PrivateKey key, Loop loop) {
    this.signed = policy == SigningPolicy.STRICT_SIGN;
    this.key = key;
    this.loop = loop;
  }

  /// Creates a message to publish, signed if the policy requires it.
  EncodedMessage create(JoinedTopic topic, byte[] data) {
    PeerId self = key.peerId();
    if (!signed) {
      return new EncodedMessage(topic, Parts.unsigned(data), self);
    }
    // Sequence numbers must increase strictly, even across restarts, or some implementations drop
    // the message.
    lastSequence = Math.max(lastSequence + 1, loop.wallClock() * NANOS_PER_MILLI);
    byte[] sequence = ByteBuffer.allocate(SEQUENCE_LENGTH).putLong(lastSequence).array();
    // No key field: this host's peer id contains its key.
    Parts parts = new Parts(self.bytes(), data, 0, data.length, sequence, null, null);
    byte[] signature = key.sign(new EncodedMessage(topic, parts, self).preimage(PREFIX));
    EncodedMessage message = new EncodedMessage(topic, parts.signed(signature), self);
    message.authored(self);
    return message;
  }

  /// Whether a message has exactly the fields that the signing policy requires. This does not
  /// verify its signature.
  boolean hasRightFields(EncodedMessage message) {
    Parts parts = message.parts();
    if (!signed) {
      return parts.from() == null
          && parts.sequence() == null
          && parts.signature() == null
          && parts.key() == null;
    }
    if (parts.from() == null || parts.signature() == null || parts.sequence() == null) {
      return false;
    }
    try {
      message.authored(PeerId.of(parts.from()));
      return parts.sequence().length == SEQUENCE_LENGTH;
    } catch (MalformedException _) {
      return false;
    }
  }

  /// Describes the violation of the signing policy when [#hasRightFields] fails.
  String wrongFields() {
    return signed
        ? "its gossip messages are not signed, and this network's are"
        : "its gossip messages name an author, and this network's are anonymous (StrictNoSign)";
  }

  /// Verifies the publisher's signature. A key that isn't part of the peer id is in the message.
  Validation verify(EncodedMessage message) {
    if (!signed) {
      return Validation.ACCEPT;
    }
    try {
      byte[] given = message.parts().key();
      PublicKey publisher =
          given == null ? requireNonNull(message.from()).publicKey() : PublicKey.decode(given);
      if (publisher == null || !publisher.peerId().equals(message.from())) {
        return Validation.REJECT;
      }
      boolean right =
          publisher.verify(message.preimage(PREFIX), requireNonNull(message.parts().signature()));
      return right ? Validation.ACCEPT : Validation.REJECT;
    } catch (MalformedException _) {
      return Validation.REJECT;
    }
  }
}
