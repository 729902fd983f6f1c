package dev.parley.node;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;

/// A setting is invalid. The message names it, its source and what would be valid.
@Stable
public final class InvalidSettingException extends ParleyException {

  private static final long serialVersionUID = 1;

  public InvalidSettingException(String message) {
    super(message);
  }
}
