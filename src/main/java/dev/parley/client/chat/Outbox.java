package dev.parley.client.chat;

import dev.parley.base.Backoff;
import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.ClosedException;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.files.FileUpload;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Hash;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A persistent queue of outgoing messages. It retries with backoff until a node has committed each
 * entry, also after a restart of the program, and readers see each message once. The entries of a
 * chat are sent in order, and a chat that has to wait does not delay the others.
 *
 * <p>Thread-safe. Several programs may share one storage. Sending stops when the client is closed.
 *
 * <pre>{@code
 * Outbox outbox = new Outbox(chat, (entry, cause) -> System.err.println("Not sent: " + cause));
 * outbox.start().compose(started -> outbox.add(group, Outgoing.of("The backup is done")));
 * }</pre>
 */
@Stable
@NullMarked
public final class Outbox {

  /** Limits the threads, and the files that are in memory at the same time. */
  private static final int MAX_CONCURRENT_SENDS = 2;

  private static final Backoff BACKOFF = new Backoff(250, 15_000);

  /**
   * A queued text or change.
   *
   * @param id identifies the entry on this device; the message gets its own id when it is signed
   */
  public record Entry(Hash id, Recipient chat, Content content) {}

  /**
   * Receives the outcome of each entry, on a worker thread. An entry is removed only after the
   * listener has returned, so an outcome may be reported again after a crash.
   */
  public interface Listener {

    /** The entry failed permanently, for example because the user was removed from its group. */
    void rejected(Entry entry, Throwable cause);

    /** A node has committed a text under this message id, or a change, for which the id is null. */
    default void sent(Entry entry, @Nullable Hash messageId) {}

    /** An attempt failed and will be retried, or the entry was added behind one that failed. */
    default void delayed(Entry entry, Throwable cause) {}

    /** Returns the content to sign, so that it can refer to messages that were sent meanwhile. */
    @Internal
    default Content resolve(Content queued) {
      return queued;
    }
  }

  /** The outbox holds 2 000 entries and 100 MB, of which one chat may use half. */
  public static final class FullException extends RuntimeException {

    private static final long serialVersionUID = 1;

    FullException(long entries) {
      super("the queue is full: " + entries + " messages wait to be sent");
    }
  }

  /** The consecutive failures of a chat, and the cause of the last one. */
  private record Delay(int failures, Throwable cause) {}

  private final ParleyClient client;
  private final Listener listener;
  private final OutboxStore store;
  private final OutboxSender sender;

  private final Set<Recipient> ready = new LinkedHashSet<>();
  private final Set<Recipient> sending = new HashSet<>();
  private final Map<Recipient, Delay> delays = new ConcurrentHashMap<>();
  private Promise<Void> idle = Promise.promise();

  /**
   * Creates the outbox in the client's storage.
   *
   * @throws IllegalArgumentException if the client is built on {@link ParleyClient#blocking}
   */
  public Outbox(ChatClient chat, Listener listener) {
    this(chat, listener, chat.storage().document("outbox"));
  }

  /** Creates an outbox whose entries are separate from those of the user's other programs. */
  @Internal
  public Outbox(ChatClient chat, Listener listener, DeviceStore document) {
    this.client = chat.encrypted().plain();
    if (client.isBlocking()) {
      throw new IllegalArgumentException("an outbox needs a client that runs on Vert.x");
    }
    this.listener = listener;
    this.store = new OutboxStore(chat.storage(), document);
    this.sender = new OutboxSender(chat, store, listener);
  }

  /** Starts to send the entries that earlier programs have left. Call it before {@code add}. */
  public Future<Void> start() {
    return client
        .procedures()
        .run(
            () -> {
              store.migrate();
              store.chats().forEach(this::schedule);
            });
  }

  /**
   * Queues a message. A file that was given as a path must stay there until it is sent; other files
   * are copied into the storage. To keep the order of messages, wait for each call before the next.
   *
   * @return completes when the entry is stored; fails with {@link FullException} if it does not fit
   */
  public Future<Entry> add(Recipient chat, Outgoing message) {
    return client
        .procedures()
        .call(
            () ->
                enqueue(
                    chat,
                    message.content(),
                    message.files(),
                    message.isEncrypted(),
                    Outbox::randomId));
  }

  /** Queues any other content, such as a reaction, an edit, a delete or a timer. */
  public Future<Entry> add(Recipient chat, Content content) {
    return client
        .procedures()
        .call(() -> enqueue(chat, content, List.of(), true, Outbox::randomId));
  }

  /**
   * Queues an entry, and blocks until it is stored.
   *
   * @param newId is called in the transaction that stores the entry
   */
  @Internal
  public Entry enqueue(
      Recipient chat,
      Content content,
      List<FileUpload> files,
      boolean isEncrypted,
      Supplier<Hash> newId) {
    Entry entry = store.add(chat, sender.withKnownTimer(chat, content), files, isEncrypted, newId);
    Delay delay = delays.get(chat);
    if (delay == null) {
      schedule(chat);
    } else {
      listener.delayed(entry, delay.cause);
    }
    return entry;
  }

  /**
   * Stores a job from the gateway's queue of 1.0.0-rc.1, before {@link #start}. It blocks.
   *
   * @param journal the job's signed attempt; empty if it has none
   */
  @Internal
  public void importEntry(Entry entry, List<FileUpload> files, JsonObject journal) {
    store.importEntry(entry, files, journal);
  }

  private static Hash randomId() {
    byte[] id = new byte[Hash.LENGTH];
    SharedRandom.INSTANCE.nextBytes(id);
    return Hash.of(id);
  }

  /** Lists the entries that are not sent yet, in order within each chat. */
  public Future<List<Entry>> entries() {
    return client
        .procedures()
        .call(() -> store.chats().stream().flatMap(chat -> store.entries(chat).stream()).toList());
  }

  /**
   * Removes and returns the entries of a chat, and stops their upload. An entry that a node may
   * have received already stays.
   */
  public Future<List<Entry>> cancel(Recipient chat) {
    return client.procedures().call(() -> sender.cancel(chat));
  }

  /** Retries all entries now, for example when an event stream has reconnected. */
  public Future<Void> retry() {
    synchronized (this) {
      ready.addAll(delays.keySet());
      delays.clear();
      dispatch();
    }
    // Another program may have left entries in the meantime.
    return start();
  }

  /** Completes when each entry has been sent, was rejected, or is waiting for a retry. */
  public synchronized Future<Void> flush() {
    return isIdle() ? Future.succeededFuture() : idle.future();
  }

  private boolean isIdle() {
    return delays.keySet().containsAll(sending) && delays.keySet().containsAll(ready);
  }

  private synchronized void schedule(Recipient chat) {
    ready.add(chat);
    dispatch();
  }

  private void dispatch() {
    for (Recipient chat : List.copyOf(ready)) {
      if (sending.size() < MAX_CONCURRENT_SENDS && !sending.contains(chat) && ready.remove(chat)) {
        sending.add(chat);
        client
            .procedures()
            .spawn(() -> sender.sendFirst(chat))
            .onComplete(result -> finished(chat, result));
      }
    }
  }

  private void finished(Recipient chat, AsyncResult<Boolean> hadEntry) {
    // The handlers of flush() must not run under the lock.
    advance(chat, hadEntry).ifPresent(Promise::complete);
  }

  /** Starts the next attempts. Returns the promise of {@link #flush} if there are none. */
  private synchronized Optional<Promise<Void>> advance(
      Recipient chat, AsyncResult<Boolean> hadEntry) {
    sending.remove(chat);
    if (hadEntry.succeeded()) {
      // An entry that was added during a delay has not been scheduled.
      boolean wasDelayed = delays.remove(chat) != null;
      if (wasDelayed || hadEntry.result()) {
        ready.add(chat);
      }
    } else if (hadEntry.cause() instanceof ClosedException) {
      ready.clear();
    } else {
      retryLater(chat, hadEntry.cause());
    }
    dispatch();
    if (!isIdle()) {
      return Optional.empty();
    }
    Promise<Void> reached = idle;
    idle = Promise.promise();
    return Optional.of(reached);
  }

  private void retryLater(Recipient chat, Throwable cause) {
    Delay earlier = delays.get(chat);
    int failures = earlier == null ? 0 : earlier.failures;
    Delay delay = new Delay(failures + 1, cause);
    delays.put(chat, delay);
    ready.remove(chat);
    client
        .requests()
        .pause(BACKOFF.jittered(failures, SharedRandom.INSTANCE))
        .onComplete(
            paused -> {
              if (delays.get(chat) == delay) {
                schedule(chat);
              }
            });
  }
}
