/// The inbox: each user's list of conversations, with previews and unread counts.
@NullMarked
package dev.parley.node.store.inbox;

import org.jspecify.annotations.NullMarked;
