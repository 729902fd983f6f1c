/** What the Demos servers and their mail send each other over the event bus. */
package dev.parley.compat.demos.bus;
