package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.paged;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.client.ConversationPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Answer;
import dev.parley.client.history.LocalHistory;
import dev.parley.client.history.SearchPage;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Message;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import java.util.List;

/**
 * {@link dev.parley.client.history.HistoryClient} for RxJava 3: keeps what it reads in encrypted
 * files.
 */
@Stable
public final class HistoryClient {

  private final dev.parley.client.history.HistoryClient delegate;
  private final dev.parley.client.ParleyClient plain;

  private HistoryClient(EncryptedClient client, LocalHistory history) {
    this.delegate = dev.parley.client.history.HistoryClient.of(client.getDelegate(), history);
    this.plain = client.getDelegate().plain();
  }

  /** Creates a client that reads from a node and from the history. */
  public static HistoryClient of(EncryptedClient client, LocalHistory history) {
    return new HistoryClient(client, history);
  }

  /** The same object in the API with futures. */
  public dev.parley.client.history.HistoryClient getDelegate() {
    return delegate;
  }

  /** The files. Their methods block, so do not call them on an event loop. */
  public LocalHistory history() {
    return delegate.history();
  }

  /** A page of messages of a chat. Fails if the request fails and nothing is stored. */
  public Single<Answer<ReadPage>> messages(Recipient with, MessageFilter filter) {
    return single(() -> delegate.messages(with, filter));
  }

  /** The messages of that page and of all pages after it. */
  public Flowable<ReadMessage> allMessages(Recipient with, MessageFilter filter) {
    return paged(
        filter.after(),
        after -> messages(with, filter.next(after)).map(Answer::page),
        ReadPage::next,
        ReadPage::messages);
  }

  /** Decrypts messages as {@link EncryptedClient#open} does, and saves them. */
  public Single<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return single(() -> delegate.open(with, messages));
  }

  /** A page of conversations. Without a node there is one page only. */
  public Single<Answer<ConversationPage>> conversations(InboxFilter only, int limit, String after) {
    return single(() -> delegate.conversations(only, limit, after));
  }

  /** Searches all chats, on a worker thread, for messages that contain all these words. */
  public Single<SearchPage> search(String words, MessageFilter filter) {
    return single(() -> plain.compute(() -> history().search(words, filter)));
  }
}
