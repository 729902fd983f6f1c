/// Pure functions that compute the view of a message from its edits, reactions, responses and
/// deletes, independently of their order of arrival.
@NullMarked
package dev.parley.client.conversation;

import org.jspecify.annotations.NullMarked;
