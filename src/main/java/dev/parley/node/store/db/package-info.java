/** RocksDB as every database of a node uses it: opening, the write-ahead log, damage and repair. */
package dev.parley.node.store.db;
