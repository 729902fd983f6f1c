/**
 * The entry point for records of other nodes, shared by gossip and sync: they are verified on all
 * cores and submitted to the store.
 */
package dev.parley.node.replication.verification;
