/** Streams live events to clients as server-sent events (SSE), with backpressure. */
package dev.parley.node.http.events;
