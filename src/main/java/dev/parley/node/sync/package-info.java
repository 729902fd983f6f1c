/**
 * Anti-entropy sync: {@link SyncVerticle} periodically reconciles this node's records with those of
 * its peers. It descends Merkle trees to the ranges that differ, and decodes their differences from
 * a {@linkplain dev.parley.node.sync.sketch sketch}.
 */
@NullMarked
package dev.parley.node.sync;

import org.jspecify.annotations.NullMarked;
