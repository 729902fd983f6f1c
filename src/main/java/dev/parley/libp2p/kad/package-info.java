/// Peer discovery with the Kademlia distributed hash table (DHT). A reported peer is trusted only
/// after it has responded itself.
@NullMarked
package dev.parley.libp2p.kad;

import org.jspecify.annotations.NullMarked;
