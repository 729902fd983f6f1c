/// The layout of records on disk: column families, keys, values, write batches and digests.
@NullMarked
package dev.parley.node.store.rows;

import org.jspecify.annotations.NullMarked;
