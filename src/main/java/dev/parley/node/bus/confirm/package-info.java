/** Event-bus messages that request a sibling's acknowledgement of a replicated write. */
package dev.parley.node.bus.confirm;
