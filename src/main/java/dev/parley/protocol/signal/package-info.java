/** Typing indicators: signed, ephemeral messages that nodes relay and never store. */
package dev.parley.protocol.signal;
