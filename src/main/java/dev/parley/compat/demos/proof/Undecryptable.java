package dev.parley.compat.demos.proof;

/// A message that cannot be decrypted: it is for another key, damaged or not encrypted.
public final class Undecryptable extends Exception {

  private static final long serialVersionUID = 1;

  Undecryptable(String message) {
    super(message, null, false, false);
  }
}
