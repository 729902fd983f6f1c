package dev.parley.compat.demos.proof;

/// A malformed signature or key, which cannot be verified.
public final class InvalidProof extends RuntimeException {

  private static final long serialVersionUID = 1;

  InvalidProof(String message) {
    super(message, null, false, false);
  }
}
