/** The list of each user's conversations. */
package dev.parley.node.store.inbox;
