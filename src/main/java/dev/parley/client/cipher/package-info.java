/** The parts of encryption that know no users or chats: ciphers, key derivation and padding. */
package dev.parley.client.cipher;
