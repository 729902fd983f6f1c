package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A listed group, as a node reports it to one user.
///
/// @param kind [ChatKind#CHANNEL] for an announcement group
/// @param title not escaped
/// @param members the number of members, including admins
/// @param creator the member who asked for the group, if a member did
/// @param forEveryone whether new members of the network join it automatically
/// @param wasMember whether the user has ever been in it, with this key or an earlier one
public record GroupListing(
    Hash chat,
    ChatKind kind,
    String title,
    int members,
    int admins,
    @Nullable Address creator,
    boolean forEveryone,
    boolean wasMember,
    State state) {

  /// The user's relation to a listed group.
  public enum State {
    MEMBER,
    /// The user may join.
    OPEN,
    /// The user is due to join automatically; see [NetworkClient#autoJoin].
    DUE,
    /// An admin has removed the user, and only an admin can add them again.
    BANNED;

    /// The name in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
