/// Event-bus messages and clients for live events and typing signals.
@NullMarked
package dev.parley.node.bus.events;

import org.jspecify.annotations.NullMarked;
