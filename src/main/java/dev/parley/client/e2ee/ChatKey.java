package dev.parley.client.e2ee;

import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.cipher.Hkdf;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.util.Optional;

/// The symmetric key with which all members of a chat encrypt messages while it is current. It is
/// bound to the [Audience#state] for which it was created. Its public id is a key commitment, so
/// one message cannot decrypt to different texts for different readers.
final class ChatKey {

  static final int BYTES = 73;

  private static final int RANDOM_BYTES = 32;

  private final Bytes bytes;
  private final Hash state;
  private final long createdMs;
  private final int shared;

  private ChatKey(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    this.bytes = bytes;
    this.state = in.hash();
    this.createdMs = in.u64();
    this.shared = in.u8();
  }

  /// Parses a key; empty if it is malformed.
  static Optional<ChatKey> parse(Bytes bytes) {
    return Optional.of(bytes)
        .filter(all -> all.length() == BYTES)
        .map(ChatKey::new)
        .filter(
            key -> key.shared <= 1 && key.createdMs >= 0 && key.createdMs <= Hlc.MAX_PHYSICAL_MS);
  }

  static ChatKey of(Hash state, long createdMs, boolean isShared, byte[] random) {
    return new ChatKey(
        new ByteWriter().bytes(state).u64(createdMs).u8(isShared ? 1 : 0).bytes(random).toBytes());
  }

  static ChatKey random(Hash state, long createdMs, boolean isShared) {
    byte[] random = new byte[RANDOM_BYTES];
    SharedRandom.INSTANCE.nextBytes(random);
    return of(state, createdMs, isShared, random);
  }

  Hash id(Hash chat) {
    return Hash.of(Hkdf.derive(null, bytes.view(), "id", Hash.LENGTH, chat));
  }

  Bytes bytes() {
    return bytes;
  }

  Hash state() {
    return state;
  }

  long createdMs() {
    return createdMs;
  }

  /// Whether this key may be granted to later members, while the group's history is on.
  boolean isShared() {
    return shared == 1;
  }

  /// Hides the key, so that a log never contains it.
  @Override
  public String toString() {
    return "ChatKey";
  }
}
