package dev.parley.client.network;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.OpSender;
import dev.parley.client.groups.Parents;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Revokes links, in their group and in the roster.
final class LinkRevoker {

  private static final Set<String> NOT_IN_GROUP = Set.of("not_member", "not_found");

  private final ParleyClientImpl client;
  private final ListReader lists;

  LinkRevoker(ParleyClientImpl client, ListReader lists) {
    this.client = client;
    this.lists = lists;
  }

  /// @param removeInvitees whether the link's invitees are removed too
  void revoke(Link link, boolean removeInvitees) {
    asAdmin(link, removeInvitees);
    revokeIn(otherChat(lists.network().orElse(null), link), link, removeInvitees);
  }

  /// Returns the other chat in which a link is registered: the network for a group's entry, and
  /// vice versa.
  private static @Nullable Hash otherChat(@Nullable Network network, Link link) {
    if (network == null || !network.isAdmin()) {
      return null;
    }
    return link.chat().equals(network.id()) ? link.group() : network.id();
  }

  /// Revokes a link's entries in one chat.
  void revokeIn(@Nullable Hash chat, Link link, boolean removeInvitees) {
    if (chat != null) {
      twins(chat, link).forEach(twin -> asAdmin(twin, removeInvitees));
    }
  }

  /// The entries of the same link in another chat, as far as the user may see them.
  private List<Link> twins(Hash chat, Link link) {
    try {
      return lists.links(chat, other -> other.address().equals(link.address()));
    } catch (ApiException e) {
      if (NOT_IN_GROUP.contains(e.code())) {
        return List.of();
      }
      throw e;
    }
  }

  /// Revokes a link only in the chat that listed this entry.
  private void asAdmin(Link link, boolean removeInvitees) {
    OpSender sender = client.groups().sender();
    Hash chat = link.chat();
    if (removeInvitees) {
      ChatKind kind = await(client.groups().members(chat, 1, null)).kind();
      Change removal = Change.remove(link.address(), Role.INVITATION);
      await(sender.send(chat, removal, new Parents.Exactly(kind, prev(link, lists.ownAdds(chat)))));
    } else {
      await(sender.send(chat, Change.turnOff(link.address())));
    }
  }

  private static List<Hash> prev(Link link, List<Hash> ownAdds) {
    return Stream.concat(Stream.of(link.add()), ownAdds.stream()).limit(Limits.PREV_OPS).toList();
  }
}
