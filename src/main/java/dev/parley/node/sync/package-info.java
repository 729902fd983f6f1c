/**
 * Anti-entropy: {@link dev.parley.node.sync.SyncVerticle} compares the records of this node with
 * those of its peers and exchanges what differs. Version 2 of the protocol compares ranges, and
 * finds the differences in a range by a {@linkplain dev.parley.node.replication.sync.sketch
 * sketch}; version 1 compares trees of hashes.
 */
package dev.parley.node.sync;
