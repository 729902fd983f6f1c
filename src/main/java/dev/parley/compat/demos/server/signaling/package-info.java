/// The Demos signaling server: clients register ids, find each other's keys and exchange messages,
/// which are queued for offline recipients.
@NullMarked
package dev.parley.compat.demos.server.signaling;

import org.jspecify.annotations.NullMarked;
