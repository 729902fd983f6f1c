package dev.parley.client.chat;

import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.base.Backoff;
import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.http.Retries;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredMessage;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Finds the messages whose events a stream has missed, and keeps the stream's cursor. After a
/// [LiveEvent.Resync] it compares all chats in the background, and then wakes the stream. The
/// methods block.
final class MissedMessages {

  private static final Backoff BACKOFF = new Backoff(2_000, 600_000);

  private final ChatReader reader;
  private final ParleyClientImpl plain;
  private final History history;
  private final Runnable wake;
  private final long createdMs;

  /// The cursor after the last event.
  private ChatCursor cursor;

  /// The cursor that events carry while the stream [#isBehind], so that a restart repeats the
  /// resync.
  private ChatCursor held;

  private boolean hasBegun;

  /// Messages written before this time are not emitted; 0 if it is not known yet.
  private long sinceMs;

  /// The [ChatCursor#pendingMs] when the stream fell behind.
  private long pendingMs;

  /// The [History#lastArrival] when the stream last had all events.
  private long arrival;

  /// The [History#lastArrival] when the stream began.
  private long firstArrival;

  /// Whether the stream is replaying events after its initial cursor, which the application may not
  /// have handled.
  private boolean isReplaying;

  /// Counts the resyncs, and those after which the device has caught up.
  private final AtomicInteger resyncs = new AtomicInteger();

  private final AtomicInteger caughtUp = new AtomicInteger();
  private int started;
  private int taken;

  /// The position at which the next [#take] resumes, while messages remain.
  private @Nullable Position next;

  /// Whether a run in the background has stored messages since the last [#take].
  private final AtomicBoolean hasFetched = new AtomicBoolean();

  /// Why a run in the background has given up, until the stream has reported that.
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /// @param after the cursor at which the stream begins
  MissedMessages(ChatReader reader, ChatCursor after, Runnable wake) {
    this.reader = reader;
    this.plain = reader.client.plain();
    this.history = reader.storage.history();
    this.wake = wake;
    this.cursor = after;
    this.held = after;
    this.createdMs = reader.nowMs();
  }

  /// Notes an event before it is stored.
  ///
  /// @throws RefusedException if it is a resync, and nothing tells where to begin
  void note(LiveEvent event) {
    if (!hasBegun) {
      begin();
    }
    sinceMs = sinceMs == 0 ? cursor.sinceMs() : sinceMs;
    isReplaying &= !(event instanceof LiveEvent.Resync || event instanceof LiveEvent.Ready);
    switch (event) {
      case LiveEvent.Resync _ -> fallBehind();
      case LiveEvent.Ready _ when started < resyncs.get() -> {
        started = resyncs.get();
        fetchLater(started, 0);
      }
      case LiveEvent.NewMessage _ when !isBehind() -> arrival = history.lastArrival();
      default -> {}
    }
  }

  private void begin() {
    arrival = history.lastArrival();
    firstArrival = arrival;
    isReplaying = cursor.ofNode() != null;
    if (!isReplaying) {
      cursor = cursor.startingAt(reader.nowMs());
    } else if (!cursor.hasTimes() && reader.storage.isPersistent()) {
      // The newest stored message shows approximately when the application has stopped.
      long newestMs = Hlc.physicalMs(history.newestHlc());
      cursor = cursor.startingAt(Math.min(reader.nowMs(), newestMs + 1));
    }
    hasBegun = true;
  }

  private void fallBehind() {
    if (!cursor.hasTimes()) {
      throw new RefusedException(
          NOT_FOUND,
          "the node cannot resume at this cursor, and a storage in memory cannot tell what was"
              + " missed: call events() without a cursor, read the chats for the missed messages,"
              + " and save the cursor of a ChatEvent from then on");
    }
    if (!isBehind()) {
      pendingMs = cursor.pendingMs();
      // After a restart, the storage may have messages that the application has not got yet.
      held = cursor.startingAt(cursor.sinceMs());
    }
    resyncs.incrementAndGet();
  }

  /// Whether a resync has messages left to fetch or to emit.
  boolean isBehind() {
    return taken < resyncs.get() || next != null;
  }

  /// Moves the cursor past an event, and returns the cursor for the chat events that it causes.
  @Nullable String advance(LiveEvent event) {
    cursor = cursor.after(event, reader.nowMs());
    return (isBehind() ? held : cursor).encode();
  }

  /// Whether an earlier run has already received a message that is now merely re-uploaded to a
  /// restored node.
  boolean isOld(Message message) {
    return !isReplaying
        && message.ts() < createdMs
        && history.had(message.chat(), message.key(), firstArrival);
  }

  private void fetchLater(int resync, int failures) {
    long fromMs = sinceMs;
    plain
        .requests()
        .pause(failures == 0 ? 0 : BACKOFF.jittered(failures - 1, SharedRandom.INSTANCE))
        .compose(_ -> plain.procedures().start(() -> fetch(resync, fromMs)))
        .onComplete(result -> {
          Throwable cause = result.cause();
          boolean isTransient =
              Retries.isTemporary(cause)
                  || cause instanceof StorageException it && it.isTemporary()
                  || ApiException.hasCode(cause, "not_member");
          if (isTransient && resync == resyncs.get()) {
            fetchLater(resync, failures + 1);
          } else {
            failure.set(isTransient || cause instanceof ClosedException ? null : cause);
            caughtUp.accumulateAndGet(resync, Math::max);
          }
          hasFetched.set(true);
          wake.run();
        });
  }

  /// Fetches missed messages after a re-upload, since the restored ops may make more of them
  /// visible.
  private void fetch(int resync, long fromMs) {
    ChatReader.tryToFetch(reader.sync::reupload);
    new Backfill(reader, ChatReader.MAX_PAGE, () -> resync == resyncs.get()).fetchSince(fromMs);
  }

  /// Returns the next batch of messages stored during a gap in the stream. Some may already have
  /// been emitted.
  List<StoredMessage> take() {
    if (next == null && hasFetched.getAndSet(false)) {
      taken = caughtUp.get();
      next = Position.atTime(sinceMs);
    }
    if (next == null) {
      return List.of();
    }
    List<StoredMessage> some = history.arrivedOrWrittenAfter(arrival, pendingMs, next);
    next = some.isEmpty() ? null : some.getLast().position().next();
    if (next != null || hasFetched.get()) {
      wake.run();
    }
    return some;
  }

  /// Returns, only once, the failure that has kept a resync from fetching some messages.
  Optional<Throwable> takeFailure() {
    return Optional.ofNullable(failure.getAndSet(null));
  }
}
