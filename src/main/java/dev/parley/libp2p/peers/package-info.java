/// The peer store: known addresses with their trust levels, their persistence, and redialling.
@NullMarked
package dev.parley.libp2p.peers;

import org.jspecify.annotations.NullMarked;
