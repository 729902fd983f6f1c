/// Gossip, the fast path of replication: [GossipVerticle] broadcasts new records over GossipSub,
/// and verifies and stores those from peers. Anti-entropy sync repairs what gossip misses.
@NullMarked
package dev.parley.node.gossip;

import org.jspecify.annotations.NullMarked;
