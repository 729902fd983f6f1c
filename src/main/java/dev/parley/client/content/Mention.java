package dev.parley.client.content;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;

/// A part of a text that names a user. Readers show their own name for the user in its place.
///
/// @param start the index in the string at which the mention begins
/// @param end the index after its last character
/// @param user [#ALL] for everybody in the group
@Stable
public record Mention(int start, int end, Address user) {

  /// The address that encodes `@all`. Readers ignore it unless the author is an admin.
  public static final Address ALL = Address.of(new byte[Address.LENGTH]);

  public Mention {
    if (start < 0 || end <= start) {
      throw new IllegalArgumentException("a mention must cover at least one character");
    }
  }

  public boolean isAll() {
    return user.equals(ALL);
  }
}
