package dev.parley.compat.demos.server.signaling;

/// The types of error frames.
enum ErrorType {
  INVALID_MESSAGE,
  CLIENT_ID_TAKEN,
  INVALID_PUBLIC_KEY,
  INVALID_PROOF,
  REGISTRATION_REQUIRED,
  PEER_NOT_FOUND,
  INTERNAL_ERROR;

  Refused because(String details) {
    return new Refused(this, details);
  }

  /// Aborts a request with an error frame.
  static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ErrorType type;

    private Refused(ErrorType type, String details) {
      super(details, null, false, false);
      this.type = type;
    }

    ErrorType type() {
      return type;
    }
  }
}
