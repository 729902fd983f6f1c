/** The layout of records on disk: column families, keys, values, write batches and digests. */
package dev.parley.node.store.rows;
