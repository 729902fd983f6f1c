/** Multiaddresses and IP networks. */
package dev.parley.libp2p.address;
