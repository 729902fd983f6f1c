package dev.parley.client.events;

import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.LiveEvent.Typing;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.InterruptedImpl;
import dev.parley.client.events.LiveEventRecords.ResyncImpl;
import dev.parley.protocol.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Removes duplicate events, also across nodes, before they reach the program.
final class EventFilter {

  private static final long CHECKPOINT_MS = Duration.ofMinutes(5).toMillis();

  /// The state of the stream, as the program sees it.
  private enum State {
    CATCHING_UP,
    /// Events were missed, and the program has not been notified yet.
    BEHIND,
    READY,
    INTERRUPTED
  }

  private final StreamCursors progress;
  private State state = State.CATCHING_UP;

  /// The last cursor that was delivered to the application.
  private @Nullable String cursor;

  private long toldMs;

  EventFilter(StreamCursors progress, @Nullable String cursor) {
    this.progress = progress;
    this.cursor = cursor;
  }

  /// Records that a stream started without a cursor, so events may have been missed.
  void startedWithoutCursor() {
    state = cursor == null ? state : State.BEHIND;
  }

  boolean isReady() {
    return state == State.READY;
  }

  /// Deduplicates a batch of events from a node.
  ///
  /// @param reached the node's cursor after the batch
  List<LiveEvent> pass(List<LiveEvent> events, @Nullable String reached, long nowMs) {
    List<LiveEvent> fresh = new ArrayList<>();
    events.stream().filter(event -> !isStale(event, nowMs)).forEach(event -> pass(event, fresh));
    boolean isQuiet = isReady() && fresh.isEmpty() && nowMs - toldMs > CHECKPOINT_MS;
    if (isQuiet && reached != null && !reached.equals(cursor)) {
      fresh.add(new CheckpointImpl(reached));
    }
    if (!fresh.isEmpty()) {
      cursor = fresh.getLast().cursor();
      toldMs = nowMs;
    }
    return fresh;
  }

  private static boolean isStale(LiveEvent event, long nowMs) {
    return event instanceof Typing it && Math.abs(it.ts() - nowMs) > Limits.REQUEST_WINDOW_MS;
  }

  private void pass(LiveEvent event, List<LiveEvent> fresh) {
    if (event instanceof Ready) {
      if (state == State.BEHIND) {
        fresh.add(new ResyncImpl(event.cursor(), "another_node"));
      }
      if (state != State.READY) {
        fresh.add(event);
      }
      state = State.READY;
    } else if (progress.isNew(event)) {
      fresh.add(event);
      state = event instanceof Resync ? State.CATCHING_UP : state;
    }
  }

  /// Reports a lost connection to the program, once per outage.
  List<LiveEvent> interrupted(Throwable reason) {
    if (state == State.INTERRUPTED) {
      return List.of();
    }
    state = State.INTERRUPTED;
    return List.of(new InterruptedImpl(cursor, String.valueOf(reason.getMessage())));
  }
}
