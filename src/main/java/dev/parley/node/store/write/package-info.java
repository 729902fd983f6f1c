/**
 * The write path: the single DB-writer verticle, which deduplicates, authorizes and commits
 * records.
 */
package dev.parley.node.store.write;
