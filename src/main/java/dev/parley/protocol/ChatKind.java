package dev.parley.protocol;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import java.util.Locale;

/// The kind of a chat; the ordinal is its number on the wire.
@Stable
public enum ChatKind {
  DM,
  GROUP,
  CHANNEL,
  /// The roster of a private network. It has ops, but no messages.
  NETWORK;

  private static final ChatKind[] ALL = values();

  private final String text = name().toLowerCase(Locale.ROOT);

  public static ChatKind of(int number) {
    if (number < 0 || number >= ALL.length) {
      throw new MalformedException("kind", "must be 0 (dm), 1 (group), 2 (channel) or 3 (network)");
    }
    return ALL[number];
  }

  /// Returns the name in JSON.
  @Override
  public String toString() {
    return text;
  }
}
