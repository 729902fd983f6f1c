/**
 * Stores records in RocksDB: column families with their keys and values, the writer and the
 * readers, Merkle trees, retention, recovery, verification and repair.
 *
 * <p>A <i>place</i> here is the beginning of the keys under which the messages of a chat are
 * stored, see {@link MessageKeys}.
 */
package dev.parley.store;
