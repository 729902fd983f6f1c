/**
 * Known peers: their addresses, how far these are trusted, and the peers remembered over a restart.
 */
package dev.parley.libp2p.peers;
