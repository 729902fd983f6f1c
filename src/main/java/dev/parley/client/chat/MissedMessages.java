package dev.parley.client.chat;

import dev.parley.base.Backoff;
import dev.parley.client.ApiException;
import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.http.Retries;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredMessage;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages whose events a stream has missed. After a {@link LiveEvent.Resync} it compares
 * all chats in the background, and then wakes the stream. The methods block.
 */
final class MissedMessages {

  private static final Backoff BACKOFF = new Backoff(2_000, 600_000);

  private final ChatReader reader;
  private final ParleyClientImpl plain;
  private final History history;
  private final Runnable wake;
  private final boolean isResumed;
  private final long createdMs;

  /** Messages written before this time are not emitted. It is 0 until the stream's first event. */
  private long sinceMs;

  /** The {@link History#lastArrival} when the stream last had all events. */
  private long arrival;

  /** The {@link History#lastArrival} when the stream began. */
  private long firstArrival;

  /**
   * Whether the stream is replaying events after its initial cursor, which the application may not
   * have handled.
   */
  private boolean isReplaying;

  /** Counts the resyncs, and those after which the device has caught up. */
  private final AtomicInteger resyncs = new AtomicInteger();

  private final AtomicInteger caughtUp = new AtomicInteger();
  private int started;
  private int taken;

  /** The position at which the next {@link #take} resumes, while messages remain. */
  private @Nullable Position next;

  /** Whether a run in the background has stored messages since the last {@link #take}. */
  private final AtomicBoolean hasFetched = new AtomicBoolean();

  /**
   * @param isResumed whether the stream begins at a cursor, and not now
   */
  MissedMessages(ChatReader reader, boolean isResumed, Runnable wake) {
    this.reader = reader;
    this.plain = reader.client.plain();
    this.history = reader.storage.history();
    this.wake = wake;
    this.isResumed = isResumed;
    this.createdMs = reader.nowMs();
  }

  void note(LiveEvent event) {
    if (sinceMs == 0) {
      // A cursor carries no time, so the newest stored message serves as a lower bound for when the
      // application stopped.
      long newest = history.newestHlc();
      long stoppedMs = newest == 0 ? firstListenedMs() : Hlc.physicalMs(newest);
      sinceMs = isResumed ? Math.min(reader.nowMs(), stoppedMs) : reader.nowMs();
      arrival = history.lastArrival();
      firstArrival = arrival;
      isReplaying = isResumed;
    }
    isReplaying &= !(event instanceof LiveEvent.Resync || event instanceof LiveEvent.Ready);
    if (event instanceof LiveEvent.Resync) {
      resyncs.incrementAndGet();
    } else if (event instanceof LiveEvent.Ready && started < resyncs.get()) {
      started = resyncs.get();
      fetchLater(started, 0);
    } else if (event instanceof LiveEvent.NewMessage && taken == resyncs.get() && next == null) {
      arrival = history.lastArrival();
    }
  }

  /**
   * Returns the persisted time of this device's first event stream, which is used while no message
   * is stored.
   */
  private long firstListenedMs() {
    Bytes now = Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(reader.nowMs()).array());
    Bytes first = reader.storage.document("listened").update(old -> old.isEmpty() ? now : old);
    return ByteBuffer.wrap(first.view()).getLong();
  }

  /**
   * Whether an earlier run has already received a message that is now merely re-uploaded to a
   * restored node.
   */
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
        .compose(paused -> plain.procedures().start(() -> fetch(resync, fromMs)))
        .onComplete(result -> {
          boolean isTransient =
              Retries.isTemporary(result.cause())
                  || ApiException.hasCode(result.cause(), "not_member");
          if (isTransient && resync == resyncs.get()) {
            fetchLater(resync, failures + 1);
          } else {
            caughtUp.accumulateAndGet(resync, Math::max);
          }
          hasFetched.set(true);
          wake.run();
        });
  }

  /**
   * Fetches missed messages after a re-upload, since the restored ops may make more of them
   * visible.
   */
  private void fetch(int resync, long fromMs) {
    ChatReader.tryToFetch(reader.sync::reupload);
    new Backfill(reader, ChatReader.MAX_PAGE, () -> resync == resyncs.get()).fetchSince(fromMs);
  }

  /**
   * Returns the next batch of messages stored during a gap in the stream. Some may already have
   * been emitted.
   */
  List<StoredMessage> take() {
    if (next == null && hasFetched.getAndSet(false)) {
      taken = caughtUp.get();
      next = Position.atTime(sinceMs);
    }
    if (next == null) {
      return List.of();
    }
    List<StoredMessage> some = history.arrivedAfter(arrival, next);
    next = some.isEmpty() ? null : some.get(some.size() - 1).position().next();
    if (next != null || hasFetched.get()) {
      wake.run();
    }
    return some;
  }
}
