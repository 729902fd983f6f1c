package dev.parley.compat.demos.server;

/** A message isn't JSON, or is nested too deeply. */
public final class InvalidJson extends Exception {

  private static final long serialVersionUID = 1;

  InvalidJson(String message) {
    // No stack trace: strangers can cause many of these.
    super(message, null, false, false);
  }
}
