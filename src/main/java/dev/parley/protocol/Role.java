package dev.parley.protocol;

import dev.parley.base.MalformedException;
import dev.parley.base.Stable;
import java.util.Locale;

/// The role that an op grants or revokes; the ordinal is its number on the wire.
@Stable
public enum Role {
  MEMBER,
  ADMIN,
  /// The key of a link. It may only add others, and is no member.
  INVITATION,
  /// A node of a private network. It may only add invitations, and is no member.
  NODE;

  private static final Role[] ALL = values();

  private final String text = name().toLowerCase(Locale.ROOT);

  public static Role of(int number) {
    if (number < 0 || number >= ALL.length) {
      throw new MalformedException("role", "must be 0 to 3");
    }
    return ALL[number];
  }

  /// Returns whether this role is [#INVITATION] or [#NODE].
  public boolean isLimited() {
    return this == INVITATION || this == NODE;
  }

  /// Returns the name in JSON.
  @Override
  public String toString() {
    return text;
  }
}
