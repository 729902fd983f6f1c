package dev.parley.client.groups;

import dev.parley.base.BoundedMap;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Removes the messages whose authors may not write in their group. A node leaves two kinds to its
/// clients: the responses of a channel's readers, and messages with `to`, whoever wrote them. Only
/// these cost a request, for the group's newer ops. Thread-safe.
public final class AuthorFilter {

  private static final int CACHED_GROUPS = 32;

  private record Resolved(History history, GroupState state) {}

  private final GroupClientImpl groups;
  private final Map<Hash, Resolved> cache =
      Collections.synchronizedMap(new BoundedMap<>(CACHED_GROUPS));

  public AuthorFilter(GroupClientImpl groups) {
    this.groups = groups;
  }

  /// Filters messages that a node has listed for one chat.
  public Future<List<Message>> apply(List<Message> messages) {
    if (messages.stream().noneMatch(AuthorFilter::isUncheckedByNode)) {
      return Future.succeededFuture(messages);
    }
    return currentState(messages.getFirst().chat())
        .map(state -> messages.stream().filter(message -> mayWrite(state, message)).toList());
  }

  private static boolean isUncheckedByNode(Message message) {
    return message.kind() == ChatKind.CHANNEL
        || message.kind() != ChatKind.DM && message.directive().isAddressed();
  }

  private static boolean mayWrite(GroupState state, Message message) {
    return state.group() != null
        && state.membership(message.author()).hasOrHad(state.group()::mayWrite, message.hlc());
  }

  private Future<GroupState> currentState(Hash chat) {
    Resolved known = cache.get(chat);
    return groups
        .history(chat, known == null ? History.NONE : known.history())
        .map(history -> {
          GroupState state =
              known != null && known.history().ops().equals(history.ops())
                  ? known.state()
                  : GroupState.of(history.ops());
          cache.put(chat, new Resolved(history, state));
          return state;
        });
  }
}
