/**
 * The Noise security protocol of libp2p: proves the identity of both sides and encrypts the link.
 */
package dev.parley.libp2p.noise;
