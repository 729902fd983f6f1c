package dev.parley.client.chat;

import dev.parley.client.ConversationPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Answer;
import dev.parley.client.history.HistoryClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** Reads messages and conversations, applies blocking, and adds quotes. Thread-safe. */
final class ChatReader {

  /** How many earlier messages of the history are searched for the one that a reply answers. */
  private static final int MAX_SEARCHED = 2_000;

  private final EncryptedClient client;
  private final ChatStorage storage;
  private final Address self;
  private final Quotes quotes = new Quotes();
  private final AtomicReference<Blocking> lastRead = new AtomicReference<>();
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

  /** Null if no history is kept. */
  private final HistoryClient history;

  ChatReader(EncryptedClient client, ChatStorage storage) {
    this.client = client;
    this.storage = storage;
    this.self = client.plain().address();
    this.history = storage.history() == null ? null : HistoryClient.of(client, storage.history());
  }

  /** Reads the list of blocked users, and tells the watchers if it has changed. */
  Future<Blocking> blocking() {
    return client
        .plain()
        .compute(() -> new Blocking(self, storage.blocked().users()))
        .andThen(
            read -> {
              if (read.succeeded() && !read.result().equals(lastRead.getAndSet(read.result()))) {
                watchers.forEach(Runnable::run);
              }
            });
  }

  /**
   * The watcher runs on any thread, when a read finds that the list of blocked users has changed.
   */
  void watchBlocked(Runnable watcher) {
    watchers.add(watcher);
  }

  void unwatchBlocked(Runnable watcher) {
    watchers.remove(watcher);
  }

  Future<Answer<ConversationPage>> conversations(InboxFilter only, int limit, String after) {
    Future<Answer<ConversationPage>> listed =
        history == null
            ? client.conversations(only, limit, after).map(ChatReader::fromNode)
            : history.conversations(only, limit, after);
    return listed.compose(
        answer ->
            blocking()
                .compose(blocking -> blocking.filter(client, answer.page().conversations()))
                .map(shown -> answer.with(new ConversationPage(shown, answer.page().next()))));
  }

  Future<Answer<ChatPage>> messages(Recipient with, MessageFilter filter) {
    return list(with, filter)
        .compose(
            answer ->
                blocking()
                    .compose(
                        blocking ->
                            client
                                .plain()
                                .compute(() -> answer.with(page(with, answer.page(), blocking)))));
  }

  private Future<Answer<ReadPage>> list(Recipient with, MessageFilter filter) {
    return history == null
        ? client.messages(with, filter).map(ChatReader::fromNode)
        : history.messages(with, filter);
  }

  private static <T> Answer<T> fromNode(T page) {
    return new Answer<>(page, false, null);
  }

  private ChatPage page(Recipient with, ReadPage page, Blocking blocking) {
    List<ChatMessage> messages = visible(with, page.messages(), blocking);
    if (messages.stream().anyMatch(quotes::isMissing)) {
      rememberStored(with, messages);
    }
    long readPosition = 0;
    for (ReadMessage read : page.messages()) {
      if (!read.record().author().equals(self) && !read.isSilent() && !blocking.hidesDialog(with)) {
        readPosition = Math.max(readPosition, read.record().hlc());
      }
    }
    return new ChatPage(
        quoted(messages, blocking),
        page.rejected(),
        page.next(),
        page.page().peerRead(),
        readPosition);
  }

  /** Remembers the stored messages up to these. It blocks, and costs no request. */
  private void rememberStored(Recipient with, List<ChatMessage> replies) {
    if (history == null) {
      return;
    }
    long newest =
        replies.stream().filter(quotes::isMissing).mapToLong(ChatMessage::hlc).max().orElse(0);
    MessageFilter earlier = new MessageFilter(MAX_SEARCHED, null, 0, Hlc.physicalMs(newest), false);
    try {
      storage.history().messages(with, earlier).messages().forEach(quotes::remember);
    } catch (UncheckedIOException e) {
      // A broken disk must not keep the user from reading; the replies then have no quotes.
    }
  }

  /**
   * Decrypts messages that did not come as a page, and saves them if there is a history. Those
   * whose author may not write in the group are left out.
   */
  Future<List<ChatMessage>> open(Recipient with, List<Message> records, Blocking blocking) {
    return (history == null ? client.open(with, records) : history.open(with, records))
        .map(read -> quoted(visible(with, read, blocking), blocking));
  }

  /** Whether a message is a reply to one that this client has not read since it was started. */
  boolean lacksQuote(ChatMessage message) {
    return quotes.isMissing(message);
  }

  /** Looks for the quote of a reply in the latest messages of its chat, and in the history. */
  Future<ChatMessage> findQuote(ChatMessage reply, int latest, Blocking blocking) {
    return list(reply.chat(), MessageFilter.latest(latest))
        .compose(
            answer -> client.plain().compute(() -> page(reply.chat(), answer.page(), blocking)))
        .transform(done -> Future.succeededFuture(quotes.complete(reply, blocking)));
  }

  private List<ChatMessage> visible(Recipient with, List<ReadMessage> all, Blocking blocking) {
    all.forEach(quotes::remember);
    return all.stream()
        .filter(read -> !blocking.hides(with, read.record().author()))
        .map(read -> ChatMessage.of(with, self, read))
        .toList();
  }

  private List<ChatMessage> quoted(List<ChatMessage> messages, Blocking blocking) {
    return messages.stream().map(message -> quotes.complete(message, blocking)).toList();
  }
}
