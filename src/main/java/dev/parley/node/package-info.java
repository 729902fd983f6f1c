/**
 * A whole node: its settings, its parts, and the API to embed it. {@link
 * dev.parley.node.startup.NodeParts} lists the parts in the order in which they start. Their
 * verticles talk over the event bus.
 */
package dev.parley.node;
