/**
 * Stores records in RocksDB: column families with their keys and values, Merkle trees, retention,
 * recovery, verification and repair. One {@link WriterVerticle} does all writes, and several {@link
 * ReaderVerticle}s answer queries.
 *
 * <p>A <i>place</i> here is the beginning of the keys under which the messages of a chat are
 * stored, see {@link MessageKeys}.
 */
package dev.parley.node.store;

import dev.parley.node.store.read.ReaderVerticle;
import dev.parley.node.store.write.WriterVerticle;
