package dev.parley.host;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Utf8;
import dev.parley.client.cipher.Hkdf;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import java.util.Arrays;

/// Derives all accounts and group ids from the application's secret, so that nothing is stored, and
/// instances agree without coordination. The network id is the salt, so each network has accounts
/// of its own.
final class KeyDerivation {

  static final int SECRET_BYTES = 32;

  private final Hash network;
  private final byte[] secret;

  KeyDerivation(Hash network, byte[] secret) {
    this.network = network;
    this.secret = secret.clone();
  }

  HostedAccount application() {
    return HostedAccount.of(derive("app key", ""), derive("app secret", ""));
  }

  HostedAccount user(String id) {
    if (requireNonNull(id, "a user's id").isEmpty()) {
      throw new IllegalArgumentException("a user's id must not be empty");
    }
    return HostedAccount.of(derive("user key", id), derive("user secret", id));
  }

  /// Returns the nonce of the group or channel that the application names by a key.
  Bytes groupNonce(String key) {
    if (requireNonNull(key, "a group's key").isEmpty()) {
      throw new IllegalArgumentException("a group's key must not be empty");
    }
    return Bytes.of(Arrays.copyOf(derive("group nonce", key), Limits.NONCE_BYTES));
  }

  private byte[] derive(String purpose, String id) {
    Bytes info = Bytes.of(Utf8.encode(id, "id"));
    return Hkdf.derive(network.view(), secret, "host " + purpose, SECRET_BYTES, info);
  }
}
