package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Outbox.Entry;
import dev.parley.client.chat.Outbox.Listener;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Content;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import java.util.List;

/// [dev.parley.client.chat.Outbox] for RxJava 3: a persistent queue of outgoing messages.
@Preview
public final class Outbox {

  private final dev.parley.client.chat.Outbox delegate;

  private Outbox(dev.parley.client.chat.Outbox delegate) {
    this.delegate = delegate;
  }

  /// Creates the outbox in the client's storage.
  public static Outbox create(ChatClient chat, Listener listener) {
    return new Outbox(dev.parley.client.chat.Outbox.create(chat.getDelegate(), listener));
  }

  /// Resumes sending the entries of earlier runs.
  public Completable start() {
    return completable(delegate::start);
  }

  /// Queues a message, and succeeds when it is stored.
  public Single<Entry> add(Recipient chat, Outgoing message) {
    return single(() -> delegate.add(chat, message));
  }

  /// Queues any other content, such as a reaction, an edit, a delete or a timer.
  public Single<Entry> add(Recipient chat, Content content) {
    return single(() -> delegate.add(chat, content));
  }

  /// Lists the entries that are not sent yet.
  public Single<List<Entry>> entries() {
    return single(delegate::entries);
  }

  /// Removes the entries of a chat that no node can have received, and returns them.
  public Single<List<Entry>> cancel(Recipient chat) {
    return single(() -> delegate.cancel(chat));
  }

  /// Retries all entries now.
  public Completable retry() {
    return completable(delegate::retry);
  }

  /// Completes when each entry has been sent, was rejected, or is waiting for a retry.
  public Completable flush() {
    return completable(delegate::flush);
  }
}
