package dev.parley.compat.demos.server;

/// A message isn't JSON, or is nested too deeply.
public final class InvalidJson extends Exception {

  private static final long serialVersionUID = 1;

  InvalidJson(String message) {
    // Skip the stack trace, since untrusted clients can trigger this exception at will.
    super(message, null, false, false);
  }
}
