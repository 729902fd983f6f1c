/** Signals: signed notices that a user is typing, which nodes pass on and never store. */
package dev.parley.protocol.signal;
