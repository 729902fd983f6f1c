package dev.parley.node.http.events;

import dev.parley.base.LateInit;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Writes live events to their streams, in order. It pauses after a number of writes, so that the
/// event loop serves other clients during a burst of messages, or a message to thousands of
/// members.
final class FanOut {

  /// The number of writes before yielding the event loop.
  private static final int MAX_WRITES = 250;

  private final Vertx vertx;
  private final Map<Long, ServerSentEvents> streams;
  private final Deque<Batch> waiting = new ArrayDeque<>();
  @LateInit private Delivery delivery;

  /// The current event, encoded lazily and once for all streams.
  private @Nullable SharedChunk text;

  private Iterator<Long> receivers = List.<Long>of().iterator();

  /// Writes since the last pause, over all batches: many small batches may arrive in a row.
  private int writes;

  private record Batch(Iterator<Delivery> deliveries, Runnable onWritten) {}

  /// @param streams all open streams by number
  FanOut(Vertx vertx, Map<Long, ServerSentEvents> streams) {
    this.vertx = vertx;
    this.streams = streams;
  }

  /// Queues events for writing, after all earlier ones.
  void write(LiveEvents events, Runnable onWritten) {
    waiting.add(new Batch(events.deliveries().iterator(), onWritten));
    if (waiting.size() == 1) {
      run();
    }
  }

  /// Whether every event was written.
  boolean isDone() {
    return waiting.isEmpty();
  }

  private void run() {
    while (!waiting.isEmpty()) {
      if (receivers.hasNext()) {
        if (writes++ == MAX_WRITES) {
          writes = 0;
          vertx.setTimer(1, _ -> run());
          return;
        }
        ServerSentEvents stream = streams.get(receivers.next());
        // The stream may have ended, or switched back to pages under a new number.
        if (stream != null && stream.isLive()) {
          stream.run(() -> write(stream));
        }
      } else if (text != null) {
        text.release();
        text = null;
      } else if (waiting.peek().deliveries().hasNext()) {
        delivery = waiting.peek().deliveries().next();
        receivers = delivery.streams().iterator();
      } else {
        waiting.remove().onWritten().run();
      }
    }
  }

  private void write(ServerSentEvents stream) {
    text = text == null ? new SharedChunk(new EventWriter().delivery(delivery).toBuffer()) : text;
    if (delivery.event() == null) {
      stream.signal(text);
    } else {
      stream.live(delivery.event().cursor(), text);
    }
  }
}
