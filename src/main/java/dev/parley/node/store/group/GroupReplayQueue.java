package dev.parley.node.store.group;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.Warning;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Warnings;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Schedules replays of groups on background threads; it runs on the writer's context. Anybody can
/// create a group whose replay is slow. So after a replay, the group has a cooldown of ten times
/// the replay's duration. Slow groups share one thread, which also pauses during the cooldown.
public final class GroupReplayQueue {

  private static final Logger LOG = LoggerFactory.getLogger(GroupReplayQueue.class);

  private static final long SLOW_MS = 100;
  private static final int COOLDOWN_FACTOR = 10;

  /// The maximum number of rows to write in one turn of the writer, so that other records are not
  /// delayed.
  private static final int ROWS_PER_BATCH = 1_000;

  private static final long RETRY_MS = 60_000;
  private static final int MAX_KNOWN_SLOW = 10_000;

  /// How many frozen groups the warning names.
  private static final int NAMED_GROUPS = 3;

  private final Vertx vertx;
  private final Database database;
  private final MemberWrites groups;
  private final Warnings warnings;
  private final Runnable written;
  private final Lane quick;
  private final Lane slow;

  /// A dedicated replay thread for the roster, so that no group can delay a removal from the
  /// network.
  private final Lane roster;

  /// The slow groups that were replayed lately.
  private final Map<Hash, Boolean> knownSlow = new BoundedMap<>(MAX_KNOWN_SLOW);

  /// The groups in their cooldown, and whether each needs another replay.
  private final Map<Hash, Boolean> coolingDown = new HashMap<>();

  private boolean stopped;

  /// @param name of the threads
  /// @param written is called when groups have changed
  public GroupReplayQueue(
      Vertx vertx,
      String name,
      Database database,
      MemberWrites groups,
      Warnings warnings,
      Runnable written) {
    this.vertx = vertx;
    this.database = database;
    this.groups = groups;
    this.warnings = warnings;
    this.written = written;
    long maxBytes = database.options().maxReplayBytes();
    // Give the quick lane an eighth of the memory. Larger groups move to the slow lane, so two
    // never run at once.
    quick = new Lane(name + ".groups", maxBytes / 8);
    slow = new Lane(name + ".slow-groups", maxBytes);
    roster = new Lane(name + ".roster", maxBytes);
  }

  /// Queues the groups that the writer could not update incrementally. Call it after writes.
  public void schedulePending() {
    for (Hash chat : groups.takeMarkedForReplay()) {
      if (coolingDown.computeIfPresent(chat, (_, _) -> true) == null) {
        add(chat);
      }
    }
  }

  private void add(Hash chat) {
    if (chat.equals(database.options().network())) {
      roster.add(chat);
    } else {
      (knownSlow.containsKey(chat) ? slow : quick).add(chat);
    }
  }

  private void updateWarning() {
    Map<Hash, Address> frozen = groups.frozen();
    if (frozen.isEmpty()) {
      warnings.clear(Warning.Code.GROUP_FROZEN);
      return;
    }
    warnings.raise(
        Warning.Code.GROUP_FROZEN,
        frozen.entrySet().stream()
            .limit(NAMED_GROUPS)
            .map(group -> describeFrozen(group.getKey(), group.getValue()))
            .collect(Collectors.joining("; ")));
  }

  private static String describeFrozen(Hash chat, Address mainAuthor) {
    return String.format(
        Locale.ROOT,
        "group %s has more ops than fit in memory, and %s wrote most of them",
        chat,
        mainAuthor);
  }

  /// Stops all replays. Unfinished ones are repeated at the next start.
  public Future<Void> stop() {
    stopped = true;
    return Future.join(quick.stop(), slow.stop(), roster.stop()).mapEmpty();
  }

  /// Replays one group after the other on one thread.
  private final class Lane {

    final WorkerExecutor threads;
    private final long maxBytes;
    private final Deque<Hash> waiting = new ArrayDeque<>();
    private Future<?> running = Future.succeededFuture();
    private volatile @Nullable Thread thread;
    private boolean busy;

    Lane(String name, long maxBytes) {
      this.maxBytes = maxBytes;
      threads = vertx.createSharedWorkerExecutor(name, 1, 1, TimeUnit.HOURS);
    }

    void add(Hash chat) {
      waiting.add(chat);
      next();
    }

    /// Interrupts the running replay and waits for it, so that it cannot read a closed database.
    Future<Void> stop() {
      Thread interrupted = thread;
      if (interrupted != null) {
        interrupted.interrupt();
      }
      return running.otherwiseEmpty().eventually(threads::close).mapEmpty();
    }

    private List<GroupReplay.Change> replay(Hash chat) {
      thread = Thread.currentThread();
      try {
        return GroupReplay.of(database, chat, maxBytes);
      } finally {
        thread = null;
      }
    }

    private void next() {
      if (busy || stopped || waiting.isEmpty()) {
        return;
      }
      busy = true;
      Hash chat = waiting.remove();
      groups.beginReplay(chat);
      long start = System.nanoTime();
      Future<List<GroupReplay.Change>> replay = threads.executeBlocking(() -> replay(chat), false);
      running = replay;
      replay.onComplete(done -> {
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
        if (done.succeeded()) {
          write(chat, done.result(), 0, tookMs);
        } else if (done.cause() instanceof GroupTooLargeException cause) {
          tooLarge(chat, cause, tookMs);
        } else if (!stopped) {
          LOG.error("cannot replay group {}", chat, done.cause());
          coolDown(chat, RETRY_MS, true);
        }
      });
    }

    private void tooLarge(Hash chat, GroupTooLargeException cause, long tookMs) {
      if (this == quick) {
        knownSlow.put(chat, true);
        groups.repeatReplay(chat);
        finishAndContinue();
        return;
      }
      LOG.warn(describeFrozen(chat, cause.mainAuthor));
      try {
        groups.freeze(chat, cause);
      } catch (RuntimeException e) {
        LOG.error("cannot freeze group {}", chat, e);
        groups.repeatReplay(chat);
      }
      updateWarning();
      coolDown(chat, COOLDOWN_FACTOR * tookMs, false);
    }

    private void write(Hash chat, List<GroupReplay.Change> changes, int from, long tookMs) {
      if (stopped) {
        return;
      }
      int to = Math.min(changes.size(), from + ROWS_PER_BATCH);
      try {
        groups.applyReplay(chat, changes.subList(from, to));
        written.run();
        if (to < changes.size()) {
          vertx.runOnContext(_ -> write(chat, changes, to, tookMs));
          return;
        }
        groups.finishReplay(chat);
        written.run();
      } catch (RocksDBException | RuntimeException e) {
        LOG.error("cannot write the rows of group {}", chat, e);
        coolDown(chat, RETRY_MS, true);
        return;
      }
      updateWarning();
      if (tookMs > SLOW_MS) {
        knownSlow.put(chat, true);
      }
      coolDown(chat, COOLDOWN_FACTOR * tookMs, false);
    }

    private void coolDown(Hash chat, long millis, boolean again) {
      if (millis == 0) {
        finishAndContinue();
        return;
      }
      coolingDown.put(chat, again);
      vertx.setTimer(
          millis,
          _ -> {
            if (coolingDown.remove(chat)) {
              GroupReplayQueue.this.add(chat);
            }
            if (this == slow) {
              finishAndContinue();
            }
          });
      if (this != slow) {
        finishAndContinue();
      }
    }

    private void finishAndContinue() {
      busy = false;
      schedulePending();
      next();
    }
  }
}
