package dev.parley.client.network;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.Locale;

/**
 * A group that everybody in the network may join, as a node reports it to one user.
 *
 * @param kind {@link ChatKind#CHANNEL} for an announcement group
 * @param title not escaped
 * @param members with the admins
 * @param forEveryone whether all people join it on arrival
 */
public record GroupListing(
    Hash chat,
    ChatKind kind,
    String title,
    int members,
    int admins,
    boolean forEveryone,
    State state) {

  /** What the group is to the user. */
  public enum State {
    MEMBER,
    /** The user may join. */
    OPEN,
    /** The user belongs in it: see {@link NetworkClient#autoJoin}. */
    DUE,
    /** An admin has removed the user, and only an admin can add them again. */
    BANNED;

    /** The name in JSON. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
