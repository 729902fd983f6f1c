package dev.parley.node.http.authentication;

import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import java.util.LinkedHashMap;
import java.util.Map;

/// Replay protection: accepts each signed request only once. A replay within the time window could
/// undo a later change by the same user. Thread-safe.
public final class ReplayGuard {

  /// The capacity of the replay cache. Only a runaway program sends more such requests in a minute.
  private static final int MAX_REQUESTS = 1_000;

  private final long startedMs;

  /// The hashes of requests, each with the time until which it is fresh; the oldest first.
  private final Map<Bytes, Long> taken = new LinkedHashMap<>();

  /// @param startedMs requests signed before this time are rejected, because the previous run may
  ///   have accepted them
  public ReplayGuard(long startedMs) {
    this.startedMs = startedMs;
  }

  /// Remembers a request. Throws if it is a replay.
  public synchronized void take(AuthenticatedCall call, long nowMs) {
    long ts = call.credentials().ts();
    taken.values().removeIf(until -> until < nowMs);
    if (ts < startedMs) {
      throw HttpError.because(
          ErrorCode.REPEATED, "it was signed before this node started: sign it again");
    }
    if (taken.size() == MAX_REQUESTS) {
      throw HttpError.rateLimited("operator", Limits.REQUEST_WINDOW_MS * 1_000_000);
    }
    long freshUntil = ts + Limits.REQUEST_WINDOW_MS;
    if (taken.putIfAbsent(Bytes.of(Blake3.hash(call.signedRequest())), freshUntil) != null) {
      throw HttpError.because(ErrorCode.REPEATED, "this request is a replay: sign a new one");
    }
  }
}
