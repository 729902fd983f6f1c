package dev.parley.protocol;

import dev.parley.base.Stable;
import java.util.Locale;

/** Who may use a node. */
@Stable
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
