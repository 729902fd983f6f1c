/** Reads the server-sent events of a node, with reconnection, deduplication and backpressure. */
package dev.parley.client.events;
