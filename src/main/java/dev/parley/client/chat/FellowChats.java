package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Tells chats of fellow members from those of strangers; see {@link ChatClient#fromFellowMembers}.
 */
record FellowChats(EncryptedClient client) {

  /** The number of latest accepted chats whose groups are searched. */
  private static final int MAX_CHATS = 500;

  Future<Set<Recipient>> among(Collection<Recipient> requests) {
    if (requests.isEmpty()) {
      return Future.succeededFuture(Set.of());
    }
    List<Recipient> chats = List.copyOf(requests);
    return acceptedGroups()
        .compose(
            groups ->
                all(chats.stream().map(this::starter).toList())
                    .compose(
                        starters ->
                            fellows(starters, groups)
                                .map(fellows -> select(chats, starters, fellows))));
  }

  /** Those who are in one of the groups, or in the user's private network. */
  private Future<Set<Address>> fellows(List<Address> starters, List<GroupState> groups) {
    Set<Address> fellows = new HashSet<>();
    Set<Address> others = new HashSet<>();
    for (Address starter : starters) {
      if (starter != null) {
        boolean inGroup = groups.stream().anyMatch(one -> one.membership(starter).isMember());
        (inGroup ? fellows : others).add(starter);
      }
    }
    if (others.isEmpty()) {
      return Future.succeededFuture(fellows);
    }
    return NetworkClient.of(client.plain())
        .peopleAmong(others)
        .onSuccess(fellows::addAll)
        .compose(colleagues -> client.keyChanges())
        .map(
            changes -> {
              // What a colleague began does not turn into a request when that colleague changes
              // keys.
              others.stream()
                  .filter(key -> changes.wasIn(key) && changes.isRetired(key))
                  .forEach(fellows::add);
              return fellows;
            });
  }

  private static Set<Recipient> select(
      List<Recipient> chats, List<Address> starters, Set<Address> fellows) {
    Set<Recipient> found = new HashSet<>();
    for (int i = 0; i < chats.size(); i++) {
      if (fellows.contains(starters.get(i))) {
        found.add(chats.get(i));
      }
    }
    return found;
  }

  /** The groups that the user has accepted and is in, without channels. */
  private Future<List<GroupState>> acceptedGroups() {
    return client
        .plain()
        .conversations(InboxFilter.ACCEPTED, MAX_CHATS, null)
        .compose(
            page ->
                all(
                    page.conversations().stream()
                        .filter(line -> line.accepted() && line.kind() == ChatKind.GROUP)
                        .map(Conversation::chat)
                        .map(this::ownGroup)
                        .toList()))
        .map(
            groups ->
                groups.stream()
                    .filter(Objects::nonNull)
                    .filter(state -> state.group().kind() == ChatKind.GROUP)
                    .toList());
  }

  /** The peer of a dialog, or who added the user to a group; null if that is not known. */
  private Future<Address> starter(Recipient chat) {
    if (chat instanceof Recipient.Peer peer) {
      return Future.succeededFuture(peer.address());
    }
    return ownGroup(((Recipient.Group) chat).chat())
        .map(state -> state == null ? null : state.membership(self()).inviter());
  }

  /** The state of a group; null if the user is not a member, or if its ops can't be read. */
  private Future<GroupState> ownGroup(Hash chat) {
    return client
        .groupState(chat)
        .map(state -> state.membership(self()).isMember() ? state : null)
        .otherwiseEmpty();
  }

  private Address self() {
    return client.plain().address();
  }

  private static <T> Future<List<T>> all(List<Future<T>> futures) {
    return Future.all(futures).map(done -> futures.stream().map(Future::result).toList());
  }
}
