package dev.parley.client.e2ee;

import dev.parley.client.GroupClient.History;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Membership;
import dev.parley.protocol.Membership.Standing;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a group, computed from its signed ops without trusting the node.
 *
 * @param isComplete whether the node returned all ops that lead to the heads that it reports
 */
record VerifiedGroup(GroupState state, boolean isComplete) {

  static VerifiedGroup of(History history) {
    GroupState state = GroupState.of(history.ops());
    if (state.group() == null) {
      throw new UntrustedAnswerException("it lacks the op that created the group");
    }
    // If there are too many heads, a node reports only some of them.
    boolean isComplete =
        state.heads().size() > Limits.PREV_OPS
            ? state.heads().containsAll(history.heads())
            : state.heads().equals(history.heads());
    return new VerifiedGroup(state, isComplete);
  }

  ChatKind kind() {
    return state.group().kind();
  }

  String title() {
    return state.group().title();
  }

  /** Whether its messages are encrypted: it is not a channel, and not too large. */
  boolean isEncrypted() {
    return kind() == ChatKind.GROUP && members().size() <= EncryptedClient.MAX_MEMBERS;
  }

  List<Hash> heads() {
    return state.heads();
  }

  SortedSet<Address> members() {
    SortedSet<Address> members = new TreeSet<>();
    state.users().forEach((user, membership) -> addIf(membership.isMember(), user, members));
    return members;
  }

  /** The members at the time of a stamp. */
  SortedSet<Address> membersAt(long hlc) {
    SortedSet<Address> members = new TreeSet<>();
    state.users().forEach((user, membership) -> addIf(wasMember(membership, hlc), user, members));
    return members;
  }

  private static void addIf(boolean condition, Address user, SortedSet<Address> members) {
    if (condition) {
      members.add(user);
    }
  }

  private static boolean wasMember(Membership membership, long hlc) {
    boolean member = false;
    for (Standing standing : membership.standings()) {
      member = standing.from() <= hlc ? standing.role() != null : member;
    }
    return member;
  }

  /**
   * Whether readers may see a message: its author is a member (in a channel: an admin) now, or was
   * one at the time of its stamp.
   */
  boolean allows(Message message) {
    return allows(message.kind(), message.author(), message.hlc());
  }

  boolean allows(ChatKind kind, Address author, long hlc) {
    Membership membership = state.membership(author);
    return kind == kind() && (mayWrite(membership.role()) || mayWrite(membership.roleAt(hlc)));
  }

  private boolean mayWrite(Role role) {
    return role == Role.ADMIN || (role == Role.MEMBER && kind() == ChatKind.GROUP);
  }
}
