package dev.parley.node;

import dev.parley.base.Stable;
import org.jspecify.annotations.NullMarked;

/**
 * A stream of committed messages cannot continue without a gap: its reader is more than a million
 * records behind, or the database was replaced.
 */
@Stable
@NullMarked
public final class MissedMessagesException extends RuntimeException {

  private static final long serialVersionUID = 1;

  MissedMessagesException() {
    super("the position of the stream is no longer in the node's arrival log");
  }
}
