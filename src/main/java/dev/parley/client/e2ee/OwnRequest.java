package dev.parley.client.e2ee;

import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The last key request that this device has sent to a chat.
 *
 * @param hlc its stamp
 * @param isAnswered whether somebody has answered it
 */
record OwnRequest(KeyRequest request, long hlc, boolean isAnswered) {

  static final OwnRequest NONE = new OwnRequest(KeyRequest.NONE, 0, false);

  /** The shortest time between two requests in a chat. */
  private static final long PAUSE_MS = Duration.ofMinutes(1).toMillis();

  boolean stands() {
    return request.answers() > 0;
  }

  /**
   * The request that has to replace this one; empty if it may stay.
   *
   * @param keptMs how long nodes keep a message
   */
  Optional<KeyRequest> next(List<Hash> missing, long nowMs, long keptMs) {
    if (missing.isEmpty()) {
      return stands() ? Optional.of(KeyRequest.NONE) : Optional.empty();
    } else if (!stands() || nowMs - Hlc.physicalMs(hlc) >= keptMs) {
      return Optional.of(new KeyRequest(1, missing));
    }
    int answers = Math.min(KeyRequest.MAX_ANSWERS, request.answers() * (isAnswered ? 2 : 1));
    return answers == request.answers() && request.ids().containsAll(missing)
        ? Optional.empty()
        : Optional.of(new KeyRequest(answers, missing));
  }

  /** How long the next request has to wait. A withdrawal does not. */
  long waitMs(KeyRequest next, long nowMs) {
    return next.answers() == 0 ? 0 : Math.max(0, PAUSE_MS - Math.abs(nowMs - Hlc.physicalMs(hlc)));
  }
}
