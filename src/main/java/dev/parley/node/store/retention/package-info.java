/** Deletes records that are older than the retention period, and reclaims their disk space. */
package dev.parley.node.store.retention;
