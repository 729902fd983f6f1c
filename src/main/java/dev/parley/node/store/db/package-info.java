/**
 * The RocksDB layer: opening, write-ahead log and fsync policy, corruption detection, repair and
 * migrations.
 */
package dev.parley.node.store.db;
