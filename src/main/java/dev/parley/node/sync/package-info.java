/**
 * Anti-entropy sync: {@link SyncVerticle} periodically reconciles this node's records with those of
 * its peers. Protocol version 2 compares range digests, and decodes the differences from a
 * {@linkplain dev.parley.node.sync.sketch sketch}; version 1 compares Merkle trees.
 */
@NullMarked
package dev.parley.node.sync;

import org.jspecify.annotations.NullMarked;
