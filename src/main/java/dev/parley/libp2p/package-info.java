/// A libp2p host on Netty, usable without the rest of Parley. A [Host] opens authenticated
/// connections to peers, and multiplexes [`streams`][Stream] over them. All state of a host is
/// confined to its [Loop], so the code needs no locks.
@NullMarked
package dev.parley.libp2p;

import org.jspecify.annotations.NullMarked;
