/// The content of messages and identities, and its binary encoding. Nodes treat this content as
/// opaque.
@NullMarked
package dev.parley.client.content;

import org.jspecify.annotations.NullMarked;
