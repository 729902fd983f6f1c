/**
 * Applies the purges of a private network: deletes the covered records, rejects them if they arrive
 * again, and restores them after an undo.
 */
package dev.parley.node.store.purge;
