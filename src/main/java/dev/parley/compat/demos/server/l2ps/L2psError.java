package dev.parley.compat.demos.server.l2ps;

/// An error response of the protocol.
final class L2psError extends RuntimeException {

  private static final long serialVersionUID = 1;

  enum Code {
    INVALID_MESSAGE,
    REGISTRATION_REQUIRED,
    INVALID_PROOF,
    L2PS_NOT_FOUND,
    L2PS_SUBMIT_FAILED,
    L2PS_BACKLOG_FULL,
    QUEUE_FULL,
    RATE_LIMITED,
    INTERNAL_ERROR;

    L2psError because(String message) {
      return new L2psError(this, message, 0);
    }

    L2psError because(String message, long retryAfterMs) {
      return new L2psError(this, message, retryAfterMs);
    }
  }

  private final Code code;
  private final long retryAfterMs;

  private L2psError(Code code, String message, long retryAfterMs) {
    // Skip the stack trace, since untrusted clients can trigger this exception at will.
    super(message, null, false, false);
    this.code = code;
    this.retryAfterMs = retryAfterMs;
  }

  /// The delay before a retry; 0 if a retry is useless.
  long retryAfterMs() {
    return retryAfterMs;
  }

  Code code() {
    return code;
  }

  static L2psError of(Throwable failure) {
    return failure instanceof L2psError refused
        ? refused
        : Code.INTERNAL_ERROR.because("Internal server error");
  }
}
