/** The peer store: known addresses with their trust levels, their persistence, and redialling. */
package dev.parley.libp2p.peers;
