/** The messages about live events and signals, and the clients that send them. */
package dev.parley.node.bus.events;
