package dev.parley.node.bus;

import static java.util.Objects.requireNonNull;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A group that everybody in the network may join, as one member sees it.
///
/// @param members how many people are in it
/// @param admins how many of them are admins
/// @param node the node that has created it, and maintains it
/// @param creator the member for whom the node has created it
/// @param link the add of its open link
/// @param forEveryone whether the network's settings name it
/// @param wasMember whether any key of the requesting person has ever been in it
public record ListedGroup(
    Hash chat,
    ChatKind kind,
    String title,
    int members,
    int admins,
    Address node,
    @Nullable Address creator,
    @Nullable Hash link,
    boolean forEveryone,
    boolean wasMember,
    State state) {

  /// The requesting user's relation to a listed group.
  public enum State {
    MEMBER,
    /// The user may join.
    OPEN,
    /// The user should be in the group, so the client joins automatically.
    DUE,
    /// An admin has removed the user, and only an admin can add them again.
    BANNED;

    /// Returns the name used in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The response to [Query.ListedGroups] and [Query.ListedGroupOf].
  ///
  /// @param next the last id if there may be more, null at the end
  public record Page(List<ListedGroup> groups, @Nullable Hash next) {}

  /// The response to [Query.MaintenanceOf].
  ///
  /// @param later the groups about which the node must ask again in a moment
  public record Maintenance(List<Task> tasks, List<Hash> later) {}

  /// An op that the node which maintains a group must sign.
  ///
  /// @param create the id of the group's create
  public record Task(
      Hash chat, ChatKind kind, Hash create, Action action, @Nullable Address person) {

    public Address requirePerson() {
      return requireNonNull(person, "the task is about nobody");
    }
  }

  public enum Action {
    ADD_LINK,
    /// An empty op that terminates the authority of admins who have left.
    CONFIRM,
    /// Appoints an admin by an op whose only parent is the create, and so is senior to all admins
    /// whom people appoint.
    APPOINT_SENIOR,
    APPOINT,
    DEMOTE,
    /// Adds a banned admin of the network who has joined.
    UNBAN,
    REMOVE,
    /// Removes a key whose add in the roster has become unauthorized.
    REMOVE_STRANGER
  }
}
