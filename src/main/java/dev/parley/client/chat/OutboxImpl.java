package dev.parley.client.chat;

import dev.parley.base.Backoff;
import dev.parley.client.ClosedException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.OutboxStore.Item;
import dev.parley.client.chat.OutboxStore.Lane;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.files.FileUpload;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Hash;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Implements [Outbox], and adds the methods that only Parley itself uses.
public final class OutboxImpl implements Outbox {

  /// The maximum number of concurrent uploads, and of other sends. It bounds the threads and the
  /// files in memory.
  private static final int MAX_CONCURRENT_SENDS = 2;

  private static final Backoff BACKOFF = new Backoff(250, 15_000);

  /// The consecutive failures of a lane, and the cause of the last one.
  private record Delay(int failures, Throwable cause) {}

  public record EntryImpl(Hash id, Recipient chat, Content content) implements Outbox.Entry {}

  private final ParleyClientImpl client;
  private final Listener listener;
  private final OutboxStore store;
  private final OutboxSender sender;
  private final boolean overtakesUploads;

  private final Set<Lane> ready = new LinkedHashSet<>();
  private final Set<Lane> sending = new HashSet<>();
  private final Map<Lane, Delay> delays = new ConcurrentHashMap<>();
  private Promise<Void> idle = Promise.promise();

  /// Creates an outbox whose entries are separate from those of the user's other programs. Nothing
  /// overtakes an upload in it, since later entries may refer to that upload.
  ///
  /// @param resolver returns the content to sign, which may refer to messages that were sent
  ///   meanwhile
  public OutboxImpl(
      ChatClientImpl chat,
      Listener listener,
      DeviceStore document,
      UnaryOperator<Content> resolver) {
    this(chat, listener, document, resolver, false);
  }

  private OutboxImpl(
      ChatClientImpl chat,
      Listener listener,
      DeviceStore document,
      UnaryOperator<Content> resolver,
      boolean overtakesUploads) {
    this.overtakesUploads = overtakesUploads;
    this.client = chat.encrypted().plain();
    if (client.isBlocking()) {
      throw new IllegalArgumentException("an outbox needs a client that runs on Vert.x");
    }
    this.listener = listener;
    this.store = new OutboxStore(chat.storage(), document);
    this.sender = new OutboxSender(chat, store, listener, resolver);
  }

  static OutboxImpl create(ChatClient chat, Listener listener) {
    ChatClientImpl client = (ChatClientImpl) chat;
    return new OutboxImpl(
        client, listener, client.storage().document("outbox"), content -> content, true);
  }

  @Override
  public Future<Void> start() {
    return client
        .procedures()
        .run(() -> {
          for (Recipient chat : store.chats()) {
            schedule(Lane.main(chat));
            schedule(Lane.uploads(chat));
          }
        });
  }

  @Override
  public Future<Entry> add(Recipient chat, Outgoing message) {
    return client
        .procedures()
        .call(() ->
            enqueue(
                chat,
                message.content(),
                message.files(),
                message.isEncrypted(),
                OutboxImpl::randomId));
  }

  @Override
  public Future<Entry> add(Recipient chat, Content content) {
    return client
        .procedures()
        .call(() -> enqueue(chat, content, List.of(), true, OutboxImpl::randomId));
  }

  /// Queues an entry, and blocks until it is stored.
  ///
  /// @param newId is called in the transaction that stores the entry
  public Entry enqueue(
      Recipient chat,
      Content content,
      List<FileUpload> files,
      boolean isEncrypted,
      Supplier<Hash> newId) {
    Entry entry = store.add(chat, sender.withKnownTimer(chat, content), files, isEncrypted, newId);
    added(Lane.main(chat), entry);
    return entry;
  }

  private void added(Lane lane, Entry entry) {
    Delay delay = delays.get(lane);
    if (delay == null) {
      schedule(lane);
    } else {
      listener.delayed(entry, delay.cause);
    }
  }

  private static Hash randomId() {
    byte[] id = new byte[Hash.LENGTH];
    SharedRandom.INSTANCE.nextBytes(id);
    return Hash.of(id);
  }

  @Override
  public Future<List<Entry>> entries() {
    return client
        .procedures()
        .call(() -> store.chats().stream().flatMap(chat -> store.entries(chat).stream()).toList());
  }

  @Override
  public Future<List<Entry>> cancel(Recipient chat) {
    return client.procedures().call(() -> sender.cancel(chat));
  }

  @Override
  public Future<Void> retry() {
    synchronized (this) {
      ready.addAll(delays.keySet());
      delays.clear();
      dispatch();
    }
    // Reloads the queues, since another process may have added entries in the meantime.
    return start();
  }

  @Override
  public synchronized Future<Void> flush() {
    return isIdle() ? Future.succeededFuture() : idle.future();
  }

  private boolean isIdle() {
    return delays.keySet().containsAll(sending) && delays.keySet().containsAll(ready);
  }

  private synchronized void schedule(Lane lane) {
    ready.add(lane);
    dispatch();
  }

  private void dispatch() {
    for (Lane lane : List.copyOf(ready)) {
      long running = sending.stream().filter(one -> one.isUploads() == lane.isUploads()).count();
      if (running < MAX_CONCURRENT_SENDS && !sending.contains(lane) && ready.remove(lane)) {
        sending.add(lane);
        client
            .procedures()
            .spawn(() -> processFirst(lane))
            .onComplete(result -> finished(lane, result));
      }
    }
  }

  /// Sends the first entry of a lane, or moves it to the uploads. Returns false if there is none.
  private boolean processFirst(Lane lane) {
    Item item = store.first(lane);
    if (item == null) {
      return false;
    } else if (overtakesUploads && !lane.isUploads() && item.needsUpload()) {
      sender.moveToUploads(item);
      added(Lane.uploads(lane.chat()), item.entry());
    } else {
      sender.sendFirst(item);
    }
    return true;
  }

  private void finished(Lane lane, AsyncResult<Boolean> hadEntry) {
    // Completes the promise of flush() here, so that its handlers run outside the lock.
    advance(lane, hadEntry).ifPresent(Promise::complete);
  }

  /// Schedules the next send attempts. Returns the promise of [#flush] once the outbox is idle.
  private synchronized Optional<Promise<Void>> advance(Lane lane, AsyncResult<Boolean> hadEntry) {
    sending.remove(lane);
    if (hadEntry.succeeded()) {
      // Reschedules a delayed lane, since an entry added during the delay has not been scheduled.
      boolean wasDelayed = delays.remove(lane) != null;
      if (wasDelayed || hadEntry.result()) {
        ready.add(lane);
      }
    } else if (hadEntry.cause() instanceof ClosedException) {
      ready.clear();
    } else {
      retryLater(lane, hadEntry.cause());
    }
    dispatch();
    if (!isIdle()) {
      return Optional.empty();
    }
    Promise<Void> reached = idle;
    idle = Promise.promise();
    return Optional.of(reached);
  }

  private void retryLater(Lane lane, Throwable cause) {
    Delay earlier = delays.get(lane);
    int failures = earlier == null ? 0 : earlier.failures;
    Delay delay = new Delay(failures + 1, cause);
    delays.put(lane, delay);
    ready.remove(lane);
    client
        .requests()
        .pause(BACKOFF.jittered(failures, SharedRandom.INSTANCE))
        .onComplete(_ -> {
          if (delays.get(lane) == delay) {
            schedule(lane);
          }
        });
  }
}
