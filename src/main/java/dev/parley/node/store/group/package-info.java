/** Materializes group membership from signed ops, and authorizes new ops. */
package dev.parley.node.store.group;
