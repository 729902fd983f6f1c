/** The event bus of a node: addresses, immutable messages, codecs, and clients. */
package dev.parley.node.bus;
