/// The Noise security protocol of libp2p: mutual authentication and transport encryption.
@NullMarked
package dev.parley.libp2p.noise;

import org.jspecify.annotations.NullMarked;
