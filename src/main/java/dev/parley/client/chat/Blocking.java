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

/// The filter for blocked users. It hides their dialogs, names and group messages, and the groups
/// to which they have added the user, until the user accepts those. It also hides the messages of
/// chats that the user has deleted.
///
/// @param users all keys of the blocked people
record Blocking(Address self, Set<Address> users, SharedSettings settings) {

  boolean hides(Address user) {
    return users.contains(user);
  }

  boolean hidesDialog(Recipient chat) {
    return chat instanceof Recipient.Peer peer && hides(peer.address());
  }

  /// In a group, the conversation rules decide which messages of a blocked user count.
  boolean hides(Recipient chat, Message message) {
    return hidesDialog(chat) || settings.isDeleted(chat, message.hlc(), message.author());
  }

  boolean hides(Recipient chat, Address author) {
    return hides(author) || hidesDialog(chat);
  }

  /// Whether to hide a blocked user's op. Titles, descriptions and pins are hidden. Changes of
  /// membership, timer or history stay visible, since they affect who can read messages.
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

  /// Whether a blocked user has added the local user to a group.
  boolean isInvitation(Recipient group, @Nullable GroupState state) {
    return state != null
        && state.membership(self).isMember()
        && hidesInviter(state)
        && !settings.isAccepted(group, state.membership(self).since());
  }

  /// Whether the user's inviter is blocked. That includes the creator of an invite link, who can
  /// sign with its key and so add somebody who never opened it.
  private boolean hidesInviter(GroupState state) {
    Address inviter = requireNonNull(state.membership(self).inviter());
    return hides(inviter)
        || state.limited().values().stream()
            .anyMatch(link -> link.key().equals(inviter) && hides(link.maker()));
  }
}
