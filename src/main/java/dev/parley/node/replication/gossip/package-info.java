/**
 * New records by gossip: {@link dev.parley.node.replication.gossip.GossipVerticle} publishes what
 * this node wrote, and verifies and stores what other nodes publish.
 */
package dev.parley.node.replication.gossip;
