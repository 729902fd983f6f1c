/** Cryptographic primitives: authenticated encryption, key derivation and padding. */
package dev.parley.client.cipher;
