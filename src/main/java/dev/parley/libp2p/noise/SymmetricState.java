package dev.parley.libp2p.noise;

import dev.parley.base.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The symmetric state of a handshake (section 5.2 of the Noise specification). Written here, since
/// Maven Central has no maintained Noise library.
final class SymmetricState {

  private final Sha256 sha256;
  private final ChaChaPoly cipher;
  private byte[] hash;
  private byte[] chainingKey;
  private @Nullable CipherState state;

  /// Uses the protocol name as the initial hash, since the name has exactly that length.
  SymmetricState(String protocolName, Sha256 sha256, ChaChaPoly cipher) {
    this.sha256 = sha256;
    this.cipher = cipher;
    this.hash = protocolName.getBytes(StandardCharsets.US_ASCII);
    this.chainingKey = hash;
    byte[] emptyPrologue = {};
    mixHash(emptyPrologue, 0, 0);
  }

  void mixHash(byte[] bytes, int from, int count) {
    hash = sha256.hash(hash, bytes, from, count);
  }

  void mixKey(byte[] shared) {
    byte[] derived = sha256.derive(chainingKey, shared);
    chainingKey = Arrays.copyOf(derived, Sha256.LENGTH);
    state = new CipherState(cipher, ChaChaPoly.key(derived, Sha256.LENGTH), 0);
  }

  /// The number of bytes that encryption adds now: 0 before the first key.
  int overhead() {
    return state == null ? 0 : ChaChaPoly.TAG_LENGTH;
  }

  /// Encrypts bytes in place, with room for the tag; returns the new length.
  int encryptAndHash(byte[] bytes, int from, int count) {
    if (state != null) {
      state.seal(hash, bytes, from, count);
    }
    int sealed = count + overhead();
    mixHash(bytes, from, sealed);
    return sealed;
  }

  byte[] decryptAndHash(byte[] bytes, int from, int count) {
    if (count < overhead()) {
      throw new MalformedException("a handshake message is too short");
    }
    byte[] opened = Arrays.copyOfRange(bytes, from, from + count);
    if (state != null) {
      state.open(hash, opened, 0, count);
    }
    mixHash(bytes, from, count);
    return Arrays.copyOf(opened, count - overhead());
  }

  byte[] handshakeHash() {
    return hash.clone();
  }

  /// The cipher states of the two directions, the initiator's first.
  CipherState[] split() {
    byte[] noInput = {};
    byte[] derived = sha256.derive(chainingKey, noInput);
    return new CipherState[] {
      new CipherState(cipher, ChaChaPoly.key(derived, 0), 0),
      new CipherState(cipher, ChaChaPoly.key(derived, Sha256.LENGTH), 0)
    };
  }
}
