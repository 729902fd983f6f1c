/// Event-bus messages and the client for querying and controlling peers.
@NullMarked
package dev.parley.node.bus.network;

import org.jspecify.annotations.NullMarked;
