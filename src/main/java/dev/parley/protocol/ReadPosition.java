package dev.parley.protocol;

import dev.parley.base.Stable;

/// How far a user has read a chat.
///
/// @param position the HLC timestamp of the last message read
/// @param ts when the user signed it, in Unix milliseconds
@Stable
public record ReadPosition(long position, long ts) {}
