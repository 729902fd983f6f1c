package dev.parley.protocol;

import dev.parley.base.Stable;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Who may use a node. */
@Stable
@NullMarked
public enum Access {
  /** Every key, but only from the node's own machine. */
  LOCAL,
  /** The people and nodes of the network's roster. */
  PRIVATE,
  /** Every key, from anywhere. */
  OPEN;

  /** The name in JSON and in the settings. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
