/// Peer ids, the key types of libp2p with their signatures, and key files.
@NullMarked
package dev.parley.libp2p.keys;

import org.jspecify.annotations.NullMarked;
