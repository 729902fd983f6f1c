package dev.parley.client.chat;

import dev.parley.base.ParleyException;
import dev.parley.base.Preview;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A persistent queue of outgoing messages. It retries with backoff until a node has committed each
/// entry, also after a restart of the program, and readers see each message once. The entries of a
/// chat are sent in order, except that those without files overtake an upload. A chat that has to
/// wait does not delay the others.
///
/// Thread-safe. Several programs may share one storage. Sending stops when the client is closed.
///
/// ```
/// Outbox outbox = Outbox.create(chat, (entry, cause) -> System.err.println("Not sent: " + cause));
/// outbox.start().compose(started -> outbox.add(group, Outgoing.of("The backup is done")));
/// ```
@Preview
public interface Outbox {

  /// A queued text or change.
  interface Entry {

    /// Identifies the entry on this device; the message gets its own id when it is signed.
    Hash id();

    Recipient chat();

    Content content();
  }

  /// Receives the outcome of each entry, on a worker thread. An entry is removed only after the
  /// listener has returned, so an outcome may be reported again after a crash.
  interface Listener {

    /// Called when an entry has failed permanently, for example because the user was removed from
    /// its group.
    void rejected(Entry entry, Throwable cause);

    /// Called when a node has committed an entry. The message id is null if the entry is a change.
    default void sent(Entry entry, @Nullable Hash messageId) {}

    /// Called when an attempt has failed and will be retried, or the entry was added behind one
    /// that failed.
    default void delayed(Entry entry, Throwable cause) {}
  }

  /// Thrown when the outbox is full. It holds 2 000 entries and 100 MB, of which one chat may use
  /// half.
  final class FullException extends ParleyException {

    private static final long serialVersionUID = 1;

    FullException(long entries) {
      super("the queue is full: " + entries + " messages wait to be sent");
    }
  }

  /// Creates the outbox in the client's storage.
  ///
  /// @throws IllegalArgumentException if the client is built on [ParleyClient#blocking]
  static Outbox create(ChatClient chat, Listener listener) {
    return OutboxImpl.create(chat, listener);
  }

  /// Resumes sending the entries of earlier runs. Call it before `add`.
  Future<Void> start();

  /// Queues a message. A file that was given as a path must stay there until it is sent; other
  /// files are copied into the storage. To keep the order of messages, wait for each call before
  /// the next.
  ///
  /// @return completes when the entry is stored; fails with [FullException] if the outbox is full
  Future<Entry> add(Recipient chat, Outgoing message);

  /// Queues any other content, such as a reaction, an edit, a delete or a timer.
  Future<Entry> add(Recipient chat, Content content);

  /// Lists the entries that are not sent yet, in order within each chat.
  Future<List<Entry>> entries();

  /// Removes and returns the entries of a chat, and stops their upload. An entry that a node may
  /// have received already stays.
  Future<List<Entry>> cancel(Recipient chat);

  /// Retries all entries now, for example when an event stream has reconnected.
  Future<Void> retry();

  /// Completes when each entry has been sent, was rejected, or is waiting for a retry.
  Future<Void> flush();
}
