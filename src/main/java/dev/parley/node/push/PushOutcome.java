package dev.parley.node.push;

import dev.parley.node.push.PushMetrics.Result;

/// A push service's answer to one request.
///
/// @param status the HTTP status; 0 if the service was not reached
/// @param reason the start of the response body in printable ASCII, such as Apple's `BadJwtToken`
/// @param retryAfterMs the pause that the service asks for; 0 if it names none
record PushOutcome(int status, String reason, long retryAfterMs) {

  static final PushOutcome UNREACHABLE = new PushOutcome(0, "", 0);

  Result result() {
    if (status == 0) {
      return Result.UNREACHABLE;
    }
    if (status == 404 || status == 410) {
      return Result.GONE;
    }
    return status / 100 == 2 ? Result.SENT : Result.REFUSED;
  }

  /// Whether the same request may succeed later.
  boolean isTemporary() {
    return status == 0 || status == 429 || status >= 500;
  }
}
