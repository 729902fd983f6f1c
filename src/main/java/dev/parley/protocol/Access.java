package dev.parley.protocol;

import dev.parley.base.Stable;
import java.util.Locale;

/// The access mode of a node, which decides who is authorized to use it.
@Stable
public enum Access {
  /// Any user, but only from the node's own machine.
  LOCAL,
  /// The people and nodes of the network's roster.
  PRIVATE,
  /// Any user, from anywhere.
  OPEN;

  /// Returns the name in JSON and in the settings.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
