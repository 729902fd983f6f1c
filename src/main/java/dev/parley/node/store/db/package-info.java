/// The RocksDB layer: opening, write-ahead log and fsync policy, corruption detection, repair and
/// migrations.
@NullMarked
package dev.parley.node.store.db;

import org.jspecify.annotations.NullMarked;
