/// The event bus of a node: addresses, immutable messages, codecs, and clients.
@NullMarked
package dev.parley.node.bus;

import org.jspecify.annotations.NullMarked;
