package dev.parley.protocol;

/**
 * How far a user has read a chat.
 *
 * @param position the HLC timestamp of the last message read
 * @param ts when the user signed it, in Unix milliseconds
 */
public record ReadPosition(long position, long ts) {}
