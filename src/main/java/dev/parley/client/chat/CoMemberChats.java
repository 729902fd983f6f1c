package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Distinguishes the chats of co-members from those of strangers; see
/// [ChatClientImpl#fromCoMembers]. The methods block.
record CoMemberChats(EncryptedClient client) {

  /// The number of latest accepted chats whose groups are searched.
  private static final int MAX_CHATS = 500;

  /// Whether the user sees a chat among the accepted ones, and not as a request.
  boolean isAccepted(Recipient chat, Blocking blocking) {
    if (blocking.hidesDialog(chat)) {
      return false;
    }
    return chat instanceof Recipient.Peer && blocking.settings().isAccepted(chat, 0)
        || await(client.isAccepted(chat))
        || among(List.of(chat)).contains(chat);
  }

  Set<Recipient> among(Collection<Recipient> requests) {
    if (requests.isEmpty()) {
      return Set.of();
    }
    List<GroupState> groups = acceptedGroups();
    Map<Recipient, Address> starters = new HashMap<>();
    requests.forEach(chat -> starter(chat).ifPresent(user -> starters.put(chat, user)));
    Set<Address> strangers = new HashSet<>(starters.values());
    strangers.removeIf(
        user -> groups.stream().anyMatch(group -> group.membership(user).isMember()));
    if (!strangers.isEmpty()) {
      strangers.removeAll(
          await(NetworkClient.of(client.plain()).peopleAmong(Set.copyOf(strangers))));
      // Former members count too, so that a chat stays accepted when the person who has started it
      // leaves or changes keys.
      KeyChanges changes = await(client.keyChanges());
      strangers.removeIf(key -> changes.wasIn(key) && !changes.isStranger(key));
    }
    starters
        .entrySet()
        .removeIf(
            one -> strangers.contains(one.getValue()) && !isListedBy(one.getValue(), one.getKey()));
    return Set.copyOf(starters.keySet());
  }

  /// Whether a node of the network has added the user to a listed group. The op's claim to be
  /// listed is not enough, since anybody can sign it.
  private boolean isListedBy(Address starter, Recipient chat) {
    return chat instanceof Recipient.Group group
        && ownGroup(group.chat()).filter(state -> state.requireGroup().isListed()).isPresent()
        && await(client.keyChanges()).wasNode(starter);
  }

  /// The groups that the user has accepted and is in, without channels.
  private List<GroupState> acceptedGroups() {
    return await(client.plain().conversations(InboxFilter.ACCEPTED, MAX_CHATS, null))
        .conversations()
        .stream()
        .filter(line -> line.accepted() && line.kind() == ChatKind.GROUP)
        .flatMap(line -> ownGroup(line.chat()).stream())
        .filter(state -> state.requireGroup().kind() == ChatKind.GROUP)
        .toList();
  }

  /// The peer of a dialog, or who added the user to a group; empty if that is not known.
  private Optional<Address> starter(Recipient chat) {
    return switch (chat) {
      case Recipient.Peer(var peer) -> Optional.of(peer);
      case Recipient.Group(var group) -> ownGroup(group).map(this::inviterIn);
    };
  }

  /// Returns who added the user to a group. For a join by invite link, that is the link's creator.
  private @Nullable Address inviterIn(GroupState state) {
    Address signer = state.membership(self()).inviter();
    return state.limited().values().stream()
        .filter(link -> link.key().equals(signer))
        .map(LimitedAdd::maker)
        .findFirst()
        .orElse(signer);
  }

  /// Returns the state of a group; empty if the user is not a member or its ops cannot be read.
  private Optional<GroupState> ownGroup(Hash chat) {
    return Optional.ofNullable(await(client.groupState(chat).otherwiseEmpty()))
        .filter(state -> state.membership(self()).isMember());
  }

  private Address self() {
    return client.plain().address();
  }
}
