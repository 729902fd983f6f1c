/**
 * Gossip, the fast path of replication: {@link GossipVerticle} broadcasts new records over
 * GossipSub, and verifies and stores those from peers. Anti-entropy sync repairs what gossip
 * misses.
 */
package dev.parley.node.gossip;
