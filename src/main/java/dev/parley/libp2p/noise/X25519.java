package dev.parley.libp2p.noise;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;

/// Diffie-Hellman over Curve25519 (RFC 7748).
interface X25519 {

  int LENGTH = 32;

  /// Derives a key pair from any 32 secret bytes.
  Pair pair(byte[] secret);

  interface Pair {

    byte[] publicKey();

    /// Computes the shared secret with another public key.
    ///
    /// @throws MalformedException if the other key is a low-order point: every secret would give
    ///   zero, so the shared secret would be known to everybody
    byte[] agree(byte[] other);
  }

  static X25519 fastest() {
    return NativeX25519.WORKS
        ? new NativeX25519(requireNonNull(NativeProvider.INSTANCE))
        : BouncyX25519::new;
  }
}
