package dev.parley.compat.demos.bus;

import dev.parley.protocol.Bytes;

/// A message in its recipient's queue.
///
/// @param sequence its ascending number, for [MailClient#delivered]
/// @param timeMs when it was posted
public record WaitingLetter(
    long sequence, long timeMs, String id, String from, String hash, Bytes content) {}
