/** Event-bus messages and clients for live events and typing signals. */
package dev.parley.node.bus.events;
