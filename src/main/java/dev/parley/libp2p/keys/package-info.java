/** Peer ids, the key types of libp2p with their signatures, and key files. */
package dev.parley.libp2p.keys;
