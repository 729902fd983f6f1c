/// Event-bus messages that request a sibling's acknowledgement of a replicated write.
@NullMarked
package dev.parley.node.bus.confirm;

import org.jspecify.annotations.NullMarked;
