package dev.parley.protocol.membership;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Term;
import org.jspecify.annotations.Nullable;

/// The kind and title of a group. The kind never changes, because the chat id derives from it.
///
/// @param allowsResponses whether it is a channel in which all members may send messages
/// @param isListed whether everybody in the network may join. Its creator is then a node
public record Group(ChatKind kind, String title, boolean allowsResponses, boolean isListed) {

  public static Group of(GroupOp create, String title) {
    boolean isChannel = create.kind() == ChatKind.CHANNEL;
    return new Group(
        create.kind(),
        title,
        isChannel && create.terms().has(Term.RESPONSES),
        create.kind() != ChatKind.NETWORK && create.terms().has(Term.LISTED));
  }

  public Group withTitle(String next) {
    return new Group(kind, next, allowsResponses, isListed);
  }

  /// Whether a role may post: send files, and messages that increase unread counts.
  ///
  /// @param role null for a non-member
  public boolean mayWrite(@Nullable Role role) {
    return role == Role.ADMIN || role == Role.MEMBER && kind == ChatKind.GROUP;
  }

  /// Whether a role may send any message, even if only a response in a channel.
  public boolean maySend(@Nullable Role role) {
    return mayWrite(role) || role == Role.MEMBER && allowsResponses;
  }
}
