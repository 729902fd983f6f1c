package dev.parley.client.e2ee;

import dev.parley.base.Stable;

/** The node lacks parts of a file: they have not arrived yet, or were deleted after 30 days. */
@Stable
public final class IncompleteFileException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final int parts;

  IncompleteFileException(int parts, int all) {
    super(
        parts == 0
            ? "the node does not have this file; nodes keep files for 30 days"
            : "%d of %d parts of the file have arrived; try again later".formatted(parts, all));
    this.parts = parts;
  }

  /** How many parts the node has. */
  public int parts() {
    return parts;
  }
}
