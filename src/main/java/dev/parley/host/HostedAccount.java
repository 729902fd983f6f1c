package dev.parley.host;

import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;

/// The keys of a user or of the application.
///
/// @param privateKey the signing key
/// @param secret the encryption secret
record HostedAccount(Bytes privateKey, Bytes secret, SigningKey key) {

  static HostedAccount of(byte[] privateKey, byte[] secret) {
    return new HostedAccount(Bytes.of(privateKey), Bytes.of(secret), SigningKey.of(privateKey));
  }

  Address address() {
    return key.address();
  }

  /// Omits the keys, to keep them out of logs.
  @Override
  public String toString() {
    return "HostedAccount[" + address() + "]";
  }
}
