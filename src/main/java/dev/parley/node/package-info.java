/**
 * A whole node: its settings, its verticles, and the API to embed it. {@link
 * dev.parley.node.NodeVerticle} deploys the store, the HTTP server and {@link
 * dev.parley.node.P2pVerticle}, whose children are the verticles of gossip and sync. They talk over
 * the event bus.
 */
package dev.parley.node;
