package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import java.util.Locale;

/// What a membership op does; the ordinal is its number on the wire.
public enum OpType {
  CREATE,
  ADD,
  REMOVE,
  SET_TITLE,
  /// Changes a network's settings. Without terms, the op only references other ops.
  CONFIGURE,
  /// Makes all nodes of a network delete what its terms name.
  PURGE;

  private static final OpType[] ALL = values();

  private final String text = name().toLowerCase(Locale.ROOT);

  public static OpType of(int number) {
    if (number < 0 || number >= ALL.length) {
      throw new MalformedException("op_type", "must be 0 to 5");
    }
    return ALL[number];
  }

  /// Returns the name used in JSON.
  @Override
  public String toString() {
    return text;
  }
}
