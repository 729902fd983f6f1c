package dev.parley;

/// Expensive tests have two sizes. `-Dparley.large` chooses the large one.
public final class TestSize {

  private static final boolean LARGE = Boolean.getBoolean("parley.large");

  private TestSize() {}

  /// The number of hosts, messages or rounds for this run.
  public static int of(int usual, int large) {
    return LARGE ? large : usual;
  }
}
