/// Invite links, and the administration of a private network.
@NullMarked
package dev.parley.client.network;

import org.jspecify.annotations.NullMarked;
