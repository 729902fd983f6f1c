package dev.parley.cli.chat;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Searches the local history, and syncs each chat with a hit once, so that the results reflect
/// recent edits and deletes. Run one search at a time.
final class CheckedSearch {

  private final ChatClientImpl client;
  private final Set<Recipient> checked = new HashSet<>();
  private @Nullable Throwable outage;

  CheckedSearch(ChatClientImpl client) {
    this.client = client;
  }

  /// See [ChatClient#search(String, Recipient, Address, MessageFilter)].
  Future<ChatPage> search(
      String words, @Nullable Recipient in, @Nullable Address author, MessageFilter filter) {
    return client
        .search(words, in, author, filter)
        .compose(page -> {
          List<Recipient> unchecked =
              page.messages().stream().map(ChatMessage::chat).filter(checked::add).toList();
          if (unchecked.isEmpty() || outage != null) {
            return Future.succeededFuture(page);
          }
          Future<Void> done = Future.succeededFuture();
          for (Recipient chat : unchecked) {
            done = done.compose(_ -> outage == null ? check(chat) : Future.succeededFuture());
          }
          return done.compose(_ -> search(words, in, author, filter));
        });
  }

  /// Syncs a chat. If the node denies access, as for a group that the user has left, the local data
  /// is used.
  private Future<Void> check(Recipient chat) {
    return client
        .messages(chat, MessageFilter.latest(1))
        .map(ReadResult::failure)
        .otherwise(failure -> failure)
        .map(failure -> {
          outage = Retries.isTemporary(failure) ? failure : null;
          return null;
        });
  }

  /// Returns the failure after which the search stopped syncing, if any.
  @Nullable Throwable outage() {
    return outage;
  }
}
