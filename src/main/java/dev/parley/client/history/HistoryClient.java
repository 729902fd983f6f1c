package dev.parley.client.history;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A client that saves the messages it reads in a {@link LocalHistory}. It falls back to that
 * history for older messages that the node has deleted, and when no node answers. Thread-safe.
 */
@Stable
public final class HistoryClient {

  private final EncryptedClient client;
  private final LocalHistory history;

  private HistoryClient(EncryptedClient client, LocalHistory history) {
    this.client = client;
    this.history = history;
  }

  public static HistoryClient of(EncryptedClient client, LocalHistory history) {
    return new HistoryClient(client, history);
  }

  /** The history, for searching. */
  public LocalHistory history() {
    return history;
  }

  /**
   * Lists messages of a chat. Fails if the request fails and nothing is stored.
   *
   * @param filter if it lists the oldest first, a node's page is not extended from the history
   */
  public Future<Answer<ReadPage>> messages(Recipient with, MessageFilter filter) {
    return messages(with, filter, client.messages(with, filter));
  }

  /** The same for a page that the caller has asked the node for. */
  @Internal
  public Future<Answer<ReadPage>> messages(
      Recipient with, MessageFilter filter, Future<ReadPage> asked) {
    return answer(
        asked,
        page -> {
          history.add(page.messages());
          return withOlder(with, filter, withStoredTexts(with, page));
        },
        () -> Optional.of(history.messages(with, filter)).filter(it -> !it.messages().isEmpty()));
  }

  /** Decrypts messages as {@link EncryptedClient#open} does, and saves them. */
  public Future<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return client
        .open(with, messages)
        // A full disk must not keep the user from reading.
        .compose(read -> client.plain().compute(() -> save(read)).otherwise(read));
  }

  private List<ReadMessage> save(List<ReadMessage> messages) {
    history.add(messages);
    return messages;
  }

  /**
   * Lists conversations, the latest activity first. Without a node there is one page only, and it
   * fails if nothing is stored.
   */
  public Future<Answer<ConversationPage>> conversations(InboxFilter only, int limit, String after) {
    return conversations(only, limit, after, client.conversations(only, limit, after));
  }

  /** The same for a page that the caller has asked the node for. */
  @Internal
  public Future<Answer<ConversationPage>> conversations(
      InboxFilter only, int limit, String after, Future<ConversationPage> asked) {
    return answer(
        asked,
        page -> {
          history.addConversations(page.conversations());
          return page;
        },
        () -> after == null ? stored(only, limit) : Optional.empty());
  }

  private Optional<ConversationPage> stored(InboxFilter only, int limit) {
    List<Conversation> all = history.conversations();
    List<Conversation> selected =
        all.stream()
            .filter(
                it -> only == InboxFilter.ALL || it.accepted() == (only == InboxFilter.ACCEPTED))
            .limit(limit)
            .toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(new ConversationPage(selected, null));
  }

  private <T> Future<Answer<T>> answer(
      Future<T> asked, UnaryOperator<T> keep, Supplier<Optional<T>> stored) {
    return asked.transform(
        answer ->
            client
                .plain()
                .compute(
                    () ->
                        answer.succeeded()
                            ? keep(answer.result(), keep)
                            : stored(answer.cause(), stored.get())));
  }

  /** A full disk must not keep the user from reading. */
  private static <T> Answer<T> keep(T page, UnaryOperator<T> keep) {
    try {
      return new Answer<>(keep.apply(page), false, null);
    } catch (UncheckedIOException e) {
      return new Answer<>(page, false, e);
    }
  }

  private static <T> Answer<T> stored(Throwable failure, Optional<T> page) throws Exception {
    if (page.isPresent()) {
      return new Answer<>(page.get(), true, failure);
    }
    throw failure instanceof Exception known ? known : new IllegalStateException(failure);
  }

  /** The history may have what this device cannot decrypt, such as what an earlier key has read. */
  private ReadPage withStoredTexts(Recipient with, ReadPage page) {
    LongSummaryStatistics locked =
        page.messages().stream()
            .filter(ReadMessage::lacksKey)
            .mapToLong(read -> Hlc.physicalMs(read.record().hlc()))
            .summaryStatistics();
    if (locked.getCount() == 0) {
      return page;
    }
    MessageFilter span =
        new MessageFilter(
            2 * page.messages().size(), null, locked.getMin(), locked.getMax(), false);
    Map<Hash, ReadMessage> stored = new HashMap<>();
    history.messages(with, span).messages().forEach(read -> stored.put(read.message().key(), read));
    List<ReadMessage> messages =
        page.messages().stream()
            .map(read -> read.lacksKey() ? stored.getOrDefault(read.record().key(), read) : read)
            .toList();
    return new ReadPage(page.page(), messages, page.strangers());
  }

  /** Extends the node's last page with older messages from the local history. */
  private ReadPage withOlder(Recipient with, MessageFilter filter, ReadPage page) {
    if (page.next() != null || filter.oldestFirst()) {
      return page;
    }
    List<Message> listed = page.page().messages();
    String end =
        listed.isEmpty() ? filter.after() : Cursor.of(listed.get(listed.size() - 1)).toString();
    int room = filter.limit() - listed.size();
    MessageFilter before =
        new MessageFilter(Math.max(1, room), end, filter.fromMs(), filter.toMs(), false);
    ReadPage older = history.messages(with, before);
    if (older.messages().isEmpty()) {
      return page;
    }
    return room > 0 ? join(page, older.messages(), older.next()) : join(page, List.of(), end);
  }

  private static ReadPage join(ReadPage page, List<ReadMessage> older, String next) {
    MessagePage listed = page.page();
    List<Message> records =
        Stream.concat(listed.messages().stream(), older.stream().map(ReadMessage::record)).toList();
    return new ReadPage(
        new MessagePage(records, listed.rejected(), next, listed.peerRead()),
        Stream.concat(page.messages().stream(), older.stream()).toList(),
        page.strangers());
  }
}
