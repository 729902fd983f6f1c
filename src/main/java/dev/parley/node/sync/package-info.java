/// Anti-entropy sync: [SyncVerticle] periodically reconciles this node's records with those of its
/// peers. It descends Merkle trees to the ranges that differ, and decodes their differences from a
/// [sketch][dev.parley.node.sync.sketch].
@NullMarked
package dev.parley.node.sync;

import org.jspecify.annotations.NullMarked;
