package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.threadchecker.BlockedThreadEvent;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Catches event loops that wait for the disk, for a lock, for another thread; and, if asked, those
/// that work on one thing for too long. A machine under load stops any thread for a while, so work
/// is measured in processor time.
public final class BlockedLoops {

  private static final List<String> WAITING =
      List.of("org.rocksdb.", "jdk.internal.misc.Unsafe.park", "java.lang.Object.wait", "sleep");

  /// When a server stops, Vert.x closes all its connections in one turn.
  private static final String STOPPING = "ConnectionGroup.shutdown";

  private static final long LIMIT_MILLIS = 100;
  private static final long SAMPLING_MILLIS = 20;

  /// The processor time of a thread at the first and the latest check of one turn.
  private record Turn(long firstSeenAt, long firstCpu, long latestCpu) {}

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final List<String> caught = new CopyOnWriteArrayList<>();
  private final Map<Thread, Turn> turns = new ConcurrentHashMap<>();
  private final boolean work;

  private BlockedLoops(boolean work) {
    this.work = work;
  }

  /// Options of a Vert.x that looks at its event loops often.
  public static VertxOptions options() {
    return new VertxOptions()
        .setBlockedThreadCheckInterval(SAMPLING_MILLIS)
        .setBlockedThreadCheckIntervalUnit(TimeUnit.MILLISECONDS)
        .setMaxEventLoopExecuteTime(SAMPLING_MILLIS)
        .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS);
  }

  /// Watches for loops that wait. What works long may be a class that is loaded once.
  public static BlockedLoops watch(Vertx vertx) {
    return new BlockedLoops(false).install(vertx);
  }

  /// Watches for loops that wait, or work long.
  public static BlockedLoops watchWork(Vertx vertx) {
    return new BlockedLoops(true).install(vertx);
  }

  private BlockedLoops install(Vertx vertx) {
    ((VertxInternal) vertx).blockedThreadChecker().setThreadBlockedHandler(this::look);
    return this;
  }

  /// What must not be found is a loop that has waited for 100 ms and still does.
  private void look(BlockedThreadEvent event) {
    Thread thread = event.thread();
    if (!thread.getName().contains("eventloop")) {
      return;
    }
    long workMillis = millisOfWork(event);
    if (TimeUnit.NANOSECONDS.toMillis(event.duration()) <= LIMIT_MILLIS) {
      return;
    }
    String stack = Arrays.toString(thread.getStackTrace());
    if (WAITING.stream().anyMatch(stack::contains)) {
      caught.add(thread.getName() + " waits: " + stack);
    } else if (work && workMillis > LIMIT_MILLIS && !stack.contains(STOPPING)) {
      caught.add(thread.getName() + " works for long: " + stack);
    }
  }

  /// The processor time of this turn, from its first check to its previous one. The current value
  /// counts only at the next check, because the turn may have ended just now.
  private long millisOfWork(BlockedThreadEvent event) {
    long now = System.nanoTime();
    long cpu = threads.getThreadCpuTime(event.thread().threadId());
    Turn turn = turns.get(event.thread());
    if (turn == null || now - turn.firstSeenAt() > event.duration()) {
      turns.put(event.thread(), new Turn(now, cpu, cpu));
      return 0;
    }
    turns.put(event.thread(), new Turn(turn.firstSeenAt(), turn.firstCpu(), cpu));
    return TimeUnit.NANOSECONDS.toMillis(turn.latestCpu() - turn.firstCpu());
  }

  public void requireNone() {
    assertThat(caught).isEmpty();
  }
}
