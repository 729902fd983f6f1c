package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change to a group that has taken effect.
 *
 * @param op the signed op that made it
 */
@Stable
public record GroupUpdate(Action action, MemberOp op) {

  /** What the author of the op did. */
  public enum Action {
    CREATED,
    ADDED,
    MADE_ADMIN,
    MADE_MEMBER,
    REMOVED,
    LEFT,
    RENAMED
  }

  /** Empty if the op does not count, for example because its author was not an admin. */
  static Optional<GroupUpdate> of(MemberOp op, GroupState state) {
    if (!state.counting().contains(op.key()) && !state.leaves().contains(op.key())) {
      return Optional.empty();
    }
    Action action =
        switch (op.type()) {
          case CREATE -> Action.CREATED;
          case ADD -> added(op, state.membership(op.target()).roleAt(op.hlc() - 1));
          case REMOVE -> op.isLeave() ? Action.LEFT : Action.REMOVED;
          case SET_TITLE -> Action.RENAMED;
          case CONFIGURE, PURGE -> null;
        };
    return action == null || op.role().isLimited()
        ? Optional.empty()
        : Optional.of(new GroupUpdate(action, op));
  }

  private static Action added(MemberOp op, Role before) {
    if (before == null) {
      return Action.ADDED;
    }
    return op.role() == Role.ADMIN ? Action.MADE_ADMIN : Action.MADE_MEMBER;
  }

  /** The users whose names {@link #describe} needs. */
  public List<Address> users() {
    return action == Action.RENAMED ? List.of(op.author()) : List.of(op.author(), op.target());
  }

  /** A sentence in English. A title in it is not escaped. */
  public String describe(Function<Address, String> name) {
    String what =
        switch (action) {
          case CREATED -> "created the group";
          case ADDED -> "added " + name.apply(op.target());
          case MADE_ADMIN -> "made " + name.apply(op.target()) + " an admin";
          case MADE_MEMBER -> "made " + name.apply(op.target()) + " a member";
          case REMOVED -> "removed " + name.apply(op.target());
          case LEFT -> "left the group";
          case RENAMED -> "named the group \"" + op.title().replace('"', '\'') + '"';
        };
    return name.apply(op.author()) + ' ' + what + '.';
  }
}
