/** The event-bus messages between the Demos servers and their message store. */
package dev.parley.compat.demos.bus;
