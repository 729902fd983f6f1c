package dev.parley.client.e2ee;

import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The last key request that this device has sent to a chat.
///
/// @param hlc the request's HLC timestamp
record OwnRequest(KeyRequest request, long hlc, boolean isAnswered) {

  static final OwnRequest NONE = new OwnRequest(KeyRequest.NONE, 0, false);

  /// The shortest time between two requests in a chat.
  private static final long MIN_INTERVAL_MS = Duration.ofMinutes(1).toMillis();

  /// More than one, so that no single member can suppress the others' answers with a junk grant.
  private static final int FIRST_ANSWERS = 2;

  boolean isPending() {
    return request.answers() > 0;
  }

  OwnRequest answered() {
    return new OwnRequest(request, hlc, true);
  }

  /// The request that has to replace this one; empty if it may stay.
  ///
  /// @param retentionMs how long nodes keep a message
  Optional<KeyRequest> next(List<Hash> missing, long nowMs, long retentionMs) {
    if (missing.isEmpty()) {
      return isPending() ? Optional.of(KeyRequest.NONE) : Optional.empty();
    } else if (!isPending() || nowMs - Hlc.physicalMs(hlc) >= retentionMs) {
      return Optional.of(new KeyRequest(FIRST_ANSWERS, missing));
    }
    int answers = Math.min(KeyRequest.MAX_ANSWERS, request.answers() * (isAnswered ? 2 : 1));
    return answers == request.answers() && request.ids().containsAll(missing)
        ? Optional.empty()
        : Optional.of(new KeyRequest(answers, missing));
  }

  /// Returns how long the rate limit delays the next request. A withdrawal is never delayed.
  long waitMs(KeyRequest next, long nowMs) {
    return next.answers() == 0
        ? 0
        : Math.max(0, MIN_INTERVAL_MS - Math.abs(nowMs - Hlc.physicalMs(hlc)));
  }
}
