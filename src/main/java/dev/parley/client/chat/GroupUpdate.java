package dev.parley.client.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.groups.GroupInfo;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An effective change to a group's members, title, picture, description, pins or settings.
/// Creating and revoking invite links is not reported.
///
/// @param op the signed op that made the change
/// @param actor the op's author; for a join, the link's creator, or in a listed group the new
///   member
public record GroupUpdate(Action action, MemberOp op, Address actor) {

  public enum Action {
    CREATED,
    ADDED,
    /// The op's target has joined by an invite link, or has joined a listed group.
    JOINED,
    MADE_ADMIN,
    MADE_MEMBER,
    REMOVED,
    /// The node of a listed group has removed the op's target.
    REMOVED_BY_NODE,
    LEFT,
    /// The op has the new timer for disappearing messages.
    TIMER_SET,
    /// New members see the messages that were written while history was on.
    HISTORY_ON,
    HISTORY_OFF,
    PICTURE_SET,
    PICTURE_REMOVED,
    RENAMED,
    DESCRIBED,
    PINS_CHANGED
  }

  /// Derives the update from an op; empty if the op has no effect, for example because it is
  /// unauthorized.
  ///
  /// @param state the group's state, without the node of a listed group
  /// @param ops all ops of the group
  /// @param isNewReader whether the device has observed that the op's target was not a reader
  ///   before, which overrides the timestamps
  static Optional<GroupUpdate> of(
      MemberOp op, GroupState state, List<MemberOp> ops, boolean isNewReader) {
    boolean tookEffect = state.authorized().contains(op.key()) || state.leaves().contains(op.key());
    if (!tookEffect || op.role().isLimited()) {
      return Optional.empty();
    }
    boolean isJoin = state.limitedOps().contains(op.key());
    boolean isByNode = state.requireGroup().isListed() && !state.users().containsKey(op.author());
    Role before = isNewReader ? null : state.membership(op.target()).roleAt(op.hlc() - 1);
    if (isByNode && op.type() == OpType.REMOVE) {
      return Optional.of(new GroupUpdate(Action.REMOVED_BY_NODE, op, op.target()));
    }
    if (isJoin || isByNode) {
      return joined(op, state, before);
    }
    Action action =
        switch (op.type()) {
          case CREATE -> Action.CREATED;
          case ADD -> added(op, before, state);
          case REMOVE -> op.isLeave() ? Action.LEFT : Action.REMOVED;
          case SET_TITLE -> retitled(op, state, ops);
          case CONFIGURE -> configured(op);
          case PURGE -> null;
        };
    return Optional.ofNullable(action).map(it -> new GroupUpdate(it, op, op.author()));
  }

  /// Reports a join by link or an op of the node, if it admits a new member. The node's maintenance
  /// ops are not reported, but all members must see whom it admits.
  private static Optional<GroupUpdate> joined(
      MemberOp op, GroupState state, @Nullable Role before) {
    boolean admits =
        state.membership(op.target()).grants().stream()
            .anyMatch(
                add -> add.seniority().op().equals(op.key()) && !state.isIneffectiveJoin(add));
    Address actor =
        state.requireGroup().isListed()
            ? op.target()
            : requireNonNull(state.limited().get(op.prev().getFirst())).maker();
    return admits && before == null
        ? Optional.of(new GroupUpdate(Action.JOINED, op, actor))
        : Optional.empty();
  }

  /// Classifies a configure op. One that only references other ops has no action.
  private static @Nullable Action configured(MemberOp op) {
    if (GroupInfo.descriptionIn(op).isPresent()) {
      return Action.DESCRIBED;
    }
    return GroupInfo.pinsIn(op).isPresent() ? Action.PINS_CHANGED : null;
  }

  /// Classifies a title op, which may repeat the old title just to set the timer, history or
  /// picture.
  private static Action retitled(MemberOp op, GroupState state, List<MemberOp> ops) {
    if (op.terms().has(Term.TIMER)) {
      return Action.TIMER_SET;
    } else if (op.terms().has(Term.HISTORY)) {
      return op.terms().number(Term.HISTORY).orElseThrow() == 1
          ? Action.HISTORY_ON
          : Action.HISTORY_OFF;
    }
    Bytes picture = op.terms().bytes(Term.PICTURE);
    return ops.stream()
        .filter(one -> one.type() == OpType.CREATE || one.type() == OpType.SET_TITLE)
        .filter(one -> one.hlc() < op.hlc() && state.authorized().contains(one.key()))
        .max(Comparator.comparingLong(MemberOp::hlc))
        .filter(before -> before.title().equals(op.title()))
        .filter(before -> !before.terms().bytes(Term.PICTURE).equals(picture))
        .map(_ -> picture.isEmpty() ? Action.PICTURE_REMOVED : Action.PICTURE_SET)
        .orElse(Action.RENAMED);
  }

  /// Classifies an add. Two admins may add the same person at once, which demotes nobody.
  private static @Nullable Action added(MemberOp op, @Nullable Role before, GroupState state) {
    if (before == null) {
      return Action.ADDED;
    } else if (op.role() == Role.ADMIN) {
      return Action.MADE_ADMIN;
    }
    boolean demotes =
        state.membership(op.target()).grants().stream()
            .filter(add -> add.role() == Role.ADMIN)
            .anyMatch(add -> op.key().equals(state.revokers().get(add.seniority().op())));
    return demotes ? Action.MADE_MEMBER : null;
  }

  /// The users whose names [#describe] needs.
  public List<Address> users() {
    return op.type() == OpType.SET_TITLE ? List.of(actor) : List.of(actor, op.target());
  }

  /// Describes the update in an English sentence. Titles are not escaped.
  ///
  /// @param name returns "You" or "you" for the user
  public String describe(Function<Address, String> name) {
    String who = name.apply(actor);
    return switch (action) {
      case CREATED -> who + " created the group.";
      case ADDED -> who + " added " + name.apply(op.target()) + '.';
      case JOINED ->
          actor.equals(op.target())
              ? who + " joined."
              : name.apply(op.target()) + " joined with " + possessive(who) + " link.";
      case MADE_ADMIN -> who + " made " + name.apply(op.target()) + " an admin.";
      case MADE_MEMBER -> who + " made " + name.apply(op.target()) + " a member.";
      case REMOVED -> who + " removed " + name.apply(op.target()) + '.';
      case REMOVED_BY_NODE -> who + " was removed by the server.";
      case LEFT -> who + " left the group.";
      case TIMER_SET -> who + ' ' + ChatTimer.describeChange(timer()) + '.';
      case HISTORY_ON -> who + " let new members see earlier messages.";
      case HISTORY_OFF -> who + " hid earlier messages from new members.";
      case PICTURE_SET -> who + " changed the picture.";
      case PICTURE_REMOVED -> who + " removed the picture.";
      case DESCRIBED -> who + " changed the description.";
      case PINS_CHANGED -> who + " changed the pinned messages.";
      case RENAMED -> who + " named the group \"" + op.title().replace('"', '\'') + "\".";
    };
  }

  private Duration timer() {
    return Duration.ofSeconds(op.terms().number(Term.TIMER).orElse(0));
  }

  private static String possessive(String name) {
    return name.equalsIgnoreCase("you") ? "your" : name + "'s";
  }
}
