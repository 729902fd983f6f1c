/**
 * The host itself: it dials and accepts connections, limits them, and gives each stream to the
 * handler of its protocol.
 */
package dev.parley.libp2p.host;
