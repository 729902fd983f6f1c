package dev.parley.crypto;

import java.security.SecureRandom;

/// A secure random number generator that is created at its first use. Creating it loads Java's
/// security providers, which a command that only reads does not need.
public final class SharedRandom {

  public static final SecureRandom INSTANCE = new SecureRandom();

  private SharedRandom() {}
}
