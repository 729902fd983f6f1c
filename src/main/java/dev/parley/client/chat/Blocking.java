package dev.parley.client.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.client.Recipient;
import dev.parley.client.devices.SharedSettings;
import dev.parley.protocol.Address;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What blocking hides: the dialog with a blocked user, the name of that user, what that user writes
 * in groups, and the groups to which that user has added this one, until they are accepted. The
 * messages of a chat that the user has deleted are hidden too.
 */
record Blocking(Address self, Set<Address> users, SharedSettings settings) {

  boolean hides(Address user) {
    return users.contains(user) && !user.equals(self);
  }

  boolean hidesDialog(Recipient chat) {
    return chat instanceof Recipient.Peer peer && hides(peer.address());
  }

  boolean hides(Recipient chat, Message message) {
    return hides(chat, message.author())
        || settings.isDeleted(chat, message.hlc(), message.author());
  }

  boolean hides(Recipient chat, Address author) {
    return hides(author) || hidesDialog(chat);
  }

  /**
   * A change of members stays visible, since it decides who can read, and so does a new timer or
   * history setting. A new title, description or pin is only text.
   */
  boolean hides(MemberOp op) {
    boolean isTitle =
        op.type() == OpType.SET_TITLE
            && !op.terms().has(Term.TIMER)
            && !op.terms().has(Term.HISTORY);
    boolean isInfo = op.type() == OpType.CONFIGURE && !op.terms().isEmpty();
    return (isTitle || isInfo) && hides(op.author());
  }

  Map<Address, String> withoutHidden(Map<Address, String> names) {
    Map<Address, String> shown = new TreeMap<>(names);
    shown.keySet().removeIf(this::hides);
    return shown;
  }

  /** Whether a blocked user has added this one to a group. */
  boolean isInvitation(Recipient group, @Nullable GroupState state) {
    return state != null
        && state.membership(self).isMember()
        && hidesInviter(state)
        && !settings.isAccepted(group, state.membership(self).since());
  }

  /** Who has made a link can also sign with it, and so add somebody who has never opened it. */
  private boolean hidesInviter(GroupState state) {
    Address inviter = requireNonNull(state.membership(self).inviter());
    return hides(inviter)
        || state.limited().values().stream()
            .anyMatch(link -> link.key().equals(inviter) && hides(link.maker()));
  }
}
