/// The event-bus messages between the Demos servers and their message store.
@NullMarked
package dev.parley.compat.demos.bus;

import org.jspecify.annotations.NullMarked;
