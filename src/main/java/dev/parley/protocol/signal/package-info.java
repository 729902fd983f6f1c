/// Typing indicators: signed, ephemeral messages that nodes relay and never store.
@NullMarked
package dev.parley.protocol.signal;

import org.jspecify.annotations.NullMarked;
