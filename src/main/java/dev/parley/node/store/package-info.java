/// Persists records in RocksDB. A single [WriterVerticle] commits all writes, and several
/// [ReaderVerticle]s answer queries, so no event loop touches the disk.
/// [dev.parley.node.store.rows.MessageKeys] describes the key layout of messages.
@NullMarked
package dev.parley.node.store;

import dev.parley.node.store.read.ReaderVerticle;
import dev.parley.node.store.write.WriterVerticle;
import org.jspecify.annotations.NullMarked;
