/** The inbox: each user's list of conversations, with previews and unread counts. */
package dev.parley.node.store.inbox;
