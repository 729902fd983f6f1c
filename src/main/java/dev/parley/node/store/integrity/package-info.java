/** Verifies the checksums of the database, and that derived rows match the records. */
package dev.parley.node.store.integrity;
