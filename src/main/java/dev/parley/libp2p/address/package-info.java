/// Multiaddresses and IP networks.
@NullMarked
package dev.parley.libp2p.address;

import org.jspecify.annotations.NullMarked;
