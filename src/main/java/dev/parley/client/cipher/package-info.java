/// Cryptographic primitives: authenticated encryption, key derivation and padding.
@NullMarked
package dev.parley.client.cipher;

import org.jspecify.annotations.NullMarked;
