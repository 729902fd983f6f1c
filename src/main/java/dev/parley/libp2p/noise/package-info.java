/** The Noise security protocol of libp2p: mutual authentication and transport encryption. */
package dev.parley.libp2p.noise;
