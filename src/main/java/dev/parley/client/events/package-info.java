/// Reads the server-sent events of a node, with reconnection, deduplication and backpressure.
@NullMarked
package dev.parley.client.events;

import org.jspecify.annotations.NullMarked;
