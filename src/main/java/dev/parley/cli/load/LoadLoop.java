package dev.parley.cli.load;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The load generator's single I/O thread, which writes pre-signed requests over many connections
/// and reads the responses.
///
/// With a rate, request n is due at n / rate, regardless of earlier requests, and its latency is
/// measured from then. This avoids coordinated omission: a stall is charged to every request that
/// had to wait.
final class LoadLoop implements AutoCloseable {

  private static final int BUFFER = 256 * 1024;
  private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long NAP_NANOS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final LoadTarget target;
  private final RequestSupply supply;
  private final LatencyRecorder recorder;
  private final Selector selector = Selector.open();
  private final List<LoadConnection> connections = new ArrayList<>();
  private final Deque<LoadConnection> idle = new ArrayDeque<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);

  private long start;
  private long end;
  private double nanosPerRequest;
  private long sent;
  private ResponseParser.@Nullable NotHttp notHttp;

  LoadLoop(LoadTarget target, int connectionCount, RequestSupply supply, LatencyRecorder recorder)
      throws IOException {
    this.target = target;
    this.supply = supply;
    this.recorder = recorder;
    try {
      for (int i = 0; i < connectionCount; i++) {
        connect();
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private void connect() throws IOException {
    LoadConnection connection = LoadConnection.open(target, selector);
    connections.add(connection);
    idle.add(connection);
  }

  /// Sends until `endNanos`, or until no request or no connection is left. Then waits for the
  /// outstanding requests.
  ///
  /// @param rate requests a second, 0 for as fast as the node answers
  /// @param tick called about every second, and at the end
  void run(long startNanos, long endNanos, int rate, Runnable tick) throws IOException {
    start = startNanos;
    end = endNanos;
    nanosPerRequest = rate == 0 ? 0 : 1e9 / rate;
    long nextTick = startNanos;
    long now = System.nanoTime();
    while (now < end && !supply.exhausted() && !connections.isEmpty()) {
      await(send(now), now);
      now = System.nanoTime();
      if (now >= nextTick) {
        tick.run();
        nextTick = now + TimeUnit.SECONDS.toNanos(1);
      }
    }
    tick.run();
    long deadline = now + DRAIN_NANOS;
    while (hasBacklog() && now < deadline && !connections.isEmpty()) {
      await(send(end - 1), now);
      now = System.nanoTime();
    }
    // Counts the unsent backlog as unanswered, or a stalled node would look fast.
    for (; hasBacklog(); sent++) {
      recorder.unanswered(due(sent));
    }
    drain(deadline);
  }

  /// Sends the requests that are due; true if the supply could not keep up.
  private boolean send(long now) throws IOException {
    while (!idle.isEmpty() && due(sent) <= now) {
      byte[] request = supply.next();
      if (request == null) {
        return true;
      }
      LoadConnection connection = idle.poll();
      long dueNanos = nanosPerRequest == 0 ? System.nanoTime() : due(sent);
      sent++;
      try {
        connection.send(request, dueNanos);
      } catch (IOException _) {
        replace(connection);
      }
    }
    return false;
  }

  private long due(long index) {
    return start + (long) (index * nanosPerRequest);
  }

  /// Waits for responses, at most until the next request is due.
  private void await(boolean starved, long now) throws IOException {
    if (idle.isEmpty()) {
      selector.select(this::ready, 100);
    } else if (starved) {
      selector.select(this::ready, 1);
    } else {
      long gap = due(sent) - now;
      if (gap >= 2 * MILLI) {
        selector.select(this::ready, Math.min(100, gap / MILLI - 1));
      } else if (selector.selectNow(this::ready) == 0 && gap > 0) {
        LockSupport.parkNanos(Math.min(gap, NAP_NANOS));
      }
    }
    if (notHttp != null) {
      throw notHttp;
    }
  }

  private void ready(SelectionKey key) {
    LoadConnection connection = (LoadConnection) key.attachment();
    boolean wasIdle = connection.isIdle();
    try {
      if (key.isWritable()) {
        connection.writeRest();
      }
      if (key.isReadable() && !connection.read(buffer, recorder)) {
        replace(connection);
      } else if (!wasIdle && connection.isIdle()) {
        idle.add(connection);
      }
    } catch (ResponseParser.NotHttp e) {
      notHttp = e;
    } catch (IOException | CancelledKeyException _) {
      replace(connection);
    }
  }

  private void replace(LoadConnection connection) {
    idle.remove(connection);
    connections.remove(connection);
    connection.close(recorder);
    try {
      connect();
    } catch (IOException _) {
      // The node accepts no connections now; the run continues with the remaining ones.
    }
  }

  /// Whether requests that were due before the end are still unsent.
  private boolean hasBacklog() {
    return nanosPerRequest > 0 && due(sent) < end;
  }

  private void drain(long deadline) throws IOException {
    while (connections.stream().anyMatch(LoadConnection::awaitsResponse)
        && System.nanoTime() < deadline) {
      selector.select(this::ready, 100);
    }
  }

  @Override
  public void close() throws IOException {
    connections.forEach(connection -> connection.close(recorder));
    selector.close();
  }
}
