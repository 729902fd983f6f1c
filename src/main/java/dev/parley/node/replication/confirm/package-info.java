/**
 * Synchronous replication for {@code ?wait=replicated}: sends records to siblings, and waits for
 * the first acknowledgement.
 */
package dev.parley.node.replication.confirm;
