package dev.parley.client.conversation;

import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.membership.GroupState;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the rules need to know about a chat and its reader.
 *
 * @param self the reader
 * @param peer the other user of a dialog
 * @param group null in a dialog, and while the group's ops are unknown: then nobody is an admin
 * @param blocked whether the reader has blocked a user
 */
public record ChatFacts(
    Address self, @Nullable Address peer, @Nullable GroupState group, Predicate<Address> blocked) {

  /**
   * @param group null in a dialog, and if it is unknown
   */
  public static ChatFacts of(
      Address self, Recipient chat, @Nullable GroupState group, Predicate<Address> blocked) {
    return chat instanceof Recipient.Peer peer
        ? ofDialog(self, peer.address(), blocked)
        : ofGroup(self, group, blocked);
  }

  public static ChatFacts ofDialog(Address self, Address peer, Predicate<Address> blocked) {
    return new ChatFacts(self, peer, null, blocked);
  }

  public static ChatFacts ofGroup(
      Address self, @Nullable GroupState group, Predicate<Address> blocked) {
    return new ChatFacts(
        self, null, group == null || group.group() == null ? null : group, blocked);
  }

  /**
   * Whether a user is an admin now, and has been one since a stamp. A former admin could backdate a
   * stamp, and a new admin's earlier deletes must not begin to count.
   */
  public boolean isAdminSince(Address user, long hlc) {
    return group != null
        && group.membership(user).grants().stream()
            .anyMatch(grant -> grant.isOpen() && grant.isAdmin() && grant.from() <= hlc);
  }

  boolean isMember(Address user) {
    return group == null ? isInDialog(user) : group.membership(user).isMember();
  }

  public boolean wasMember(Address user, long hlc) {
    return group == null ? isInDialog(user) : group.membership(user).roleAt(hlc) != null;
  }

  /** Whether a user may write now, or might at a stamp. */
  public boolean mayWrite(Address user, long hlc) {
    return group == null
        ? peer == null || isInDialog(user)
        : group.membership(user).hasOrHad(group.requireGroup()::mayWrite, hlc);
  }

  /** The same for reactions, which the readers of a channel may send too. */
  public boolean mayRespond(Address user, long hlc) {
    return group == null
        ? mayWrite(user, hlc)
        : group.membership(user).hasOrHad(group.requireGroup()::maySend, hlc);
  }

  /** Blocking hides what a user writes in groups. A dialog keeps what it has. */
  boolean isHidden(Address user) {
    return peer == null && blocked.test(user);
  }

  private boolean isInDialog(Address user) {
    return peer != null && (user.equals(self) || user.equals(peer));
  }
}
