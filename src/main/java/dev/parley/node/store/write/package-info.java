/// The write path: the single DB-writer verticle, which deduplicates, authorizes and commits
/// records.
@NullMarked
package dev.parley.node.store.write;

import org.jspecify.annotations.NullMarked;
