package dev.parley.client.chat;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.LocalHistory;
import dev.parley.client.history.SearchPage;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * One search in the history, without a node. It blocks.
 *
 * @param groups returns the last known state of a group, or null
 */
record ChatSearch(ChatStorage storage, Function<Hash, GroupState> groups, long nowMs) {

  ChatPage search(String words, Recipient in, Address author, MessageFilter filter) {
    if (storage.history() == null) {
      throw new IllegalStateException("this device keeps no history to search");
    }
    LocalHistory history = storage.history().withClock(() -> nowMs);
    Blocking blocking = Blocking.of(history.user(), storage.shared().read());
    SearchPage page = history.search(words, in, author, filter, groups);
    Map<Recipient, List<ReadMessage>> byChat = new HashMap<>();
    page.found().stream()
        .filter(one -> !blocking.hides(one.chat(), one.read().message()))
        .forEach(
            one -> byChat.computeIfAbsent(one.chat(), chat -> new ArrayList<>()).add(one.read()));
    Map<Hash, ChatMessage> shown = new HashMap<>();
    byChat.forEach(
        (chat, found) -> {
          Ledger ledger = new Ledger();
          ledger.addKept(history.changes(chat.chat(history.user()), ChatReader.times(found)));
          ChatFacts facts = blocking.facts(chat, groups);
          found.forEach(
              read ->
                  shown.put(
                      read.message().key(), ChatMessage.of(chat, read, ledger, facts, nowMs)));
        });
    List<ChatMessage> found =
        page.found().stream()
            .map(one -> shown.get(one.read().message().key()))
            .filter(Objects::nonNull)
            .toList();
    return new ChatPage(found, List.of(), page.next(), null, 0, false);
  }
}
