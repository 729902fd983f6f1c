package dev.parley.http;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Takes each signed request once: a copy of one, sent again while its time is still fresh, would
 * undo what its user did since. Thread-safe.
 */
final class RepeatGuard {

  /** An operator who needs more within a minute is a program in a loop. */
  private static final int MAX_REQUESTS = 1_000;

  private final long startedMs;

  /** The hashes of requests, each with the time until which it is fresh; the oldest first. */
  private final Map<Bytes, Long> taken = new LinkedHashMap<>();

  /**
   * @param startedMs requests from before are refused, because nobody knows whether they were taken
   */
  RepeatGuard(long startedMs) {
    this.startedMs = startedMs;
  }

  /** Throws if the request was taken before. */
  synchronized void take(byte[] signedText, long ts, long nowMs) {
    taken.values().removeIf(until -> until < nowMs);
    if (ts < startedMs) {
      throw HttpError.because(
          ErrorCode.REPEATED, "it was signed before this node started: sign it again");
    }
    if (taken.size() == MAX_REQUESTS) {
      throw HttpError.rateLimited("operator", Limits.REQUEST_WINDOW_MS * 1_000_000);
    }
    long freshUntil = ts + Limits.REQUEST_WINDOW_MS;
    if (taken.putIfAbsent(Bytes.of(Blake3.hash(signedText)), freshUntil) != null) {
      throw HttpError.because(ErrorCode.REPEATED, "this request was done already: sign a new one");
    }
  }
}
