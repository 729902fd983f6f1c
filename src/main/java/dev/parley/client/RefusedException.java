package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;

/// The client refused a well-formed request because of the current state of a chat, the network or
/// the device. Decide by [#reason]; the message is for people.
@Stable
public final class RefusedException extends ParleyException {

  public enum Reason {
    /// The message, name, link, group or directory does not exist, or was deleted.
    NOT_FOUND,
    /// The user's role or the rules of the chat forbid the action.
    NOT_ALLOWED,
    /// The user has left the group, or the recipient has left the network.
    NOT_A_MEMBER,
    /// Several users or groups match the name.
    AMBIGUOUS_NAME,
    /// The group has reached its maximum number of members.
    GROUP_FULL,
    /// The action would exceed a limit other than the size of a group.
    LIMIT_EXCEEDED,
    /// The target has changed since it was read, or another operation is using it.
    CONFLICT,
    /// The node is still catching up with its peers. Try again later.
    NODE_SYNCING
  }

  private static final long serialVersionUID = 1;

  private final Reason reason;

  /// Creates an exception. Control characters are replaced, since the message may quote input.
  public RefusedException(Reason reason, String message) {
    super(message.replaceAll("\\p{Cc}", "?"));
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
