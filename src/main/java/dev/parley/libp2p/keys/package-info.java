/** Signatures for each type of key, and the key files. */
package dev.parley.libp2p.keys;
