package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.store.StoredChat;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the rows of a {@link ChatModel}'s list equal to the store: the counts of unread messages,
 * and the groups that the user is no longer in. It asks no node, and a flood of events causes few
 * reads. Use it on the model's thread.
 */
final class RowUpdates {

  private final ChatModel model;
  private final Set<Chat> waiting = new HashSet<>();
  private boolean isRunning;
  private boolean isListing;

  /** The chats that have changed while the whole list is being loaded. */
  private final Set<Chat> overtaking = new HashSet<>();

  RowUpdates(ChatModel model) {
    this.model = model;
  }

  /** Reads the row of a chat again, since the store has changed. */
  void update(Chat chat) {
    waiting.add(chat);
    if (isListing) {
      overtaking.add(chat);
    }
    readNext();
  }

  void listingBegins() {
    isListing = true;
  }

  /** The list that was loaded may be older than the rows that it has replaced. */
  void listingEnds() {
    isListing = false;
    waiting.addAll(overtaking);
    overtaking.clear();
    readNext();
  }

  private void readNext() {
    if (isRunning || waiting.isEmpty()) {
      return;
    }
    Map<Recipient, Long> readUpTo = new HashMap<>();
    waiting.forEach(chat -> readUpTo.merge(chat.recipient, chat.readUpTo, Math::max));
    waiting.clear();
    isRunning = true;
    model.use(
        model.client.encrypted().plain().procedures().call(() -> read(readUpTo)),
        rows -> {
          rows.forEach(
              (recipient, row) ->
                  model
                      .chats
                      .find(recipient)
                      .ifPresent(
                          chat -> row.ifPresentOrElse(it -> show(chat, it), () -> remove(chat))));
          done();
        },
        failure -> {
          model.listener.failed(failure);
          done();
        });
  }

  private void done() {
    isRunning = false;
    readNext();
  }

  /** The row of a group is empty if the user is no longer in it. */
  private Map<Recipient, Optional<Conversation>> read(Map<Recipient, Long> readUpTo) {
    StoreView view = model.client.reader().view();
    Map<Recipient, Optional<Conversation>> rows = new HashMap<>();
    readUpTo.forEach(
        (recipient, position) -> {
          StoredChat chat = model.client.storage().chats().get(recipient);
          // The store lacks a position that is not published, or not yet.
          chat.readPosition = Math.max(chat.readPosition, position);
          rows.put(recipient, chat.isRemoved ? Optional.empty() : Optional.of(view.row(chat)));
        });
    return rows;
  }

  private void remove(Chat chat) {
    if (chat != model.chats.open() && !waiting.contains(chat)) {
      model.chats.remove(chat);
    }
  }

  private void show(Chat chat, Conversation row) {
    if (row.readPosition() < chat.readUpTo) {
      // The user has read on meanwhile.
      waiting.add(chat);
    } else if (chat != model.chats.open() || !model.listener.isReading(chat)) {
      chat.unread = row.unread();
      chat.unreadCapped = row.unreadCapped();
    }
  }
}
