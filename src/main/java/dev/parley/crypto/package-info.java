/// Signing keys and signature verification (ECDSA over secp256k1, Keccak-256), key files, recovery
/// words and invite links.
@NullMarked
package dev.parley.crypto;

import org.jspecify.annotations.NullMarked;
