/**
 * New records by gossip: {@link dev.parley.node.gossip.GossipVerticle} publishes what this node
 * wrote, and verifies and stores what other nodes publish.
 */
package dev.parley.node.gossip;
