/**
 * Persists records in RocksDB. A single {@link WriterVerticle} commits all writes, and several
 * {@link ReaderVerticle}s answer queries, so no event loop touches the disk. {@link
 * dev.parley.node.store.rows.MessageKeys} describes the key layout of messages.
 */
@NullMarked
package dev.parley.node.store;

import dev.parley.node.store.read.ReaderVerticle;
import dev.parley.node.store.write.WriterVerticle;
import org.jspecify.annotations.NullMarked;
