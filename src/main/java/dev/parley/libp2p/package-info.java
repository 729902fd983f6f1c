/**
 * A libp2p host on Netty, usable without the rest of Parley. A {@link Host} opens authenticated
 * connections to peers, and multiplexes {@link Stream streams} over them. All state of a host is
 * confined to its {@link Loop}, so the code needs no locks.
 */
@NullMarked
package dev.parley.libp2p;

import org.jspecify.annotations.NullMarked;
