package dev.parley.protocol;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/**
 * How far a user has read a chat.
 *
 * @param position the HLC timestamp of the last message read
 * @param ts when the user signed it, in Unix milliseconds
 */
@Stable
@NullMarked
public record ReadPosition(long position, long ts) {}
