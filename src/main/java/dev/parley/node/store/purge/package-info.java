/** Deletes and refuses what the purges of a private network take, and can undo that. */
package dev.parley.node.store.purge;
