package dev.parley.node;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;

/**
 * A stream of committed messages cannot continue without a gap: its reader is more than a million
 * records behind, the database was replaced, or the node closes before the reader has finished.
 */
@Stable
public final class MissedMessagesException extends ParleyException {

  private static final long serialVersionUID = 1;

  public MissedMessagesException(String message) {
    super(message);
  }
}
