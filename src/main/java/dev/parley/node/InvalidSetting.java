package dev.parley.node;

import dev.parley.base.Stable;

/** A setting is invalid. The message names it, its source and what would be valid. */
@Stable
public final class InvalidSetting extends RuntimeException {

  private static final long serialVersionUID = 1;

  public InvalidSetting(String message) {
    super(message);
  }
}
