/// Streams live events to clients as server-sent events (SSE), with backpressure.
@NullMarked
package dev.parley.node.http.events;

import org.jspecify.annotations.NullMarked;
