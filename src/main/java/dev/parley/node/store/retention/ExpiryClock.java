package dev.parley.node.store.retention;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Warning.Code;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Warnings;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The clock by which records expire: the wall clock, unless that has jumped. Expired records are
/// lost, so a jump of more than a day must be confirmed by the clocks of most peers, or by a week
/// of running. Until then this clock continues as if there had been no jump.
///
/// The time is stored in the database, so that jumps while the node is off are detected, too.
/// Thread-safe.
public final class ExpiryClock {

  private static final Logger LOG = LoggerFactory.getLogger(ExpiryClock.class);

  /// The largest jump that needs no confirmation. Machines are switched off for a night.
  static final long MAX_JUMP_MS = Hlc.DAY_MS;

  /// After this time a jump is accepted without confirmation; otherwise the disk would fill.
  static final long CONFIRMED_AFTER_MS = 7 * Hlc.DAY_MS;

  /// The largest difference to peers that still confirms the time.
  private static final long AGREEMENT_MS = 3_600_000;

  /// The interval at which the time is stored: about an hour.
  private static final long STORED_EVERY_MS = 3_700_000;

  private static final byte[] NOTE = "clock".getBytes(StandardCharsets.US_ASCII);

  private final Database database;
  private final InstantSource wall;
  private final LongSupplier nanoTime;
  private final Warnings warnings;
  private final boolean isNew;
  private final long latestAtStartMs;

  /// The expected wall time without a jump.
  private long expectedMs;

  /// How long the node has run since the jump, across restarts.
  private long unconfirmedMs;

  private boolean unconfirmed;
  private long lastNanos;

  /// @param nanoTime a monotonic clock, such as [System#nanoTime]
  /// @param newestMs the time of the newest record, 0 if there is none; used if the database has no
  ///   stored time
  public ExpiryClock(
      Database database,
      InstantSource wall,
      LongSupplier nanoTime,
      long newestMs,
      Warnings warnings) {
    this.database = database;
    this.wall = wall;
    this.nanoTime = nanoTime;
    this.warnings = warnings;
    lastNanos = nanoTime.getAsLong();
    byte[] note = database.metadata(NOTE);
    isNew = note == null;
    if (!isNew) {
      ByteBuffer kept = ByteBuffer.wrap(note);
      expectedMs = kept.getLong();
      unconfirmedMs = kept.getLong();
    } else {
      // Trust the wall clock if the database is empty, since nothing can expire wrongly.
      expectedMs = newestMs == 0 ? wall.millis() : newestMs;
    }
    latestAtStartMs = Math.max(wall.millis(), expectedMs) + STORED_EVERY_MS;
    nowMs();
  }

  /// The confirmed time, by which records may be deleted.
  public synchronized long nowMs() {
    long nanos = nanoTime.getAsLong();
    long passed = TimeUnit.NANOSECONDS.toMillis(nanos - lastNanos);
    // The remainder below a millisecond is kept for the next call.
    lastNanos += TimeUnit.MILLISECONDS.toNanos(passed);
    expectedMs += passed;
    long wallMs = wall.millis();
    if (Math.abs(wallMs - expectedMs) <= MAX_JUMP_MS) {
      accept(wallMs);
      return wallMs;
    }
    unconfirmedMs += passed;
    if (unconfirmedMs >= CONFIRMED_AFTER_MS) {
      accept(wallMs);
      return wallMs;
    }
    if (!unconfirmed) {
      unconfirmed = true;
      warnings.raise(Code.CLOCK_UNCONFIRMED, describeJump(wallMs));
    }
    return Math.min(wallMs, expectedMs);
  }

  /// Whether the database had no stored time: it is new, or was only open for a short time.
  public boolean isNew() {
    return isNew;
  }

  /// The latest possible time now. Later timestamps come from a clock that was ahead.
  public synchronized long latestMs() {
    nowMs();
    return Math.max(wall.millis(), expectedMs);
  }

  /// The latest possible time at the start, also if the clock was set back since the last run.
  /// Later timestamps come from a clock that was ahead.
  public long latestAtStartMs() {
    return latestAtStartMs;
  }

  /// Subscribes to the clocks of peers on the event bus.
  public MessageConsumer<PeerClocks> listen(Vertx vertx, Addresses addresses) {
    return vertx
        .eventBus()
        .<PeerClocks>consumer(addresses.clocks())
        .handler(message -> compare(message.body()));
  }

  /// Compares the time with the clocks of peers.
  public synchronized void compare(PeerClocks clocks) {
    if (clocks.mostWithin(AGREEMENT_MS)) {
      accept(wall.millis());
    } else if (unconfirmed) {
      warnings.raise(Code.CLOCK_UNCONFIRMED, describeJump(wall.millis()));
    }
    long ahead = clocks.mostAhead(Limits.REQUEST_WINDOW_MS);
    if (ahead == 0) {
      warnings.clear(Code.CLOCK_DIFFERS);
    } else {
      warnings.raise(Code.CLOCK_DIFFERS, difference(ahead, clocks.peers()));
    }
  }

  private void accept(long wallMs) {
    expectedMs = wallMs;
    unconfirmedMs = 0;
    if (unconfirmed) {
      unconfirmed = false;
      warnings.clear(Code.CLOCK_UNCONFIRMED);
    }
  }

  /// Persists the expiry clock. Confined to the writer's thread.
  public void store() throws RocksDBException {
    // Write outside the lock, which event loops may be waiting for.
    database.metadata(NOTE, note());
  }

  private synchronized byte[] note() {
    nowMs();
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(expectedMs).putLong(unconfirmedMs).array();
  }

  /// Stores the time before the database is closed; failures are only logged.
  public void storeBeforeClosing() {
    try {
      store();
    } catch (RocksDBException e) {
      LOG.warn("cannot store the time: {}", e.getMessage());
    }
  }

  private String describeJump(long wallMs) {
    long jump = wallMs - expectedMs;
    return String.format(
        Locale.ROOT,
        "this machine's clock says %s, which is %s %s than expected. If it is wrong, set it. If it"
            + " is right, there is nothing to do: old messages are deleted by the new time as soon as"
            + " most peers confirm it, or after %s more of running",
        Instant.ofEpochMilli(wallMs).truncatedTo(ChronoUnit.SECONDS),
        duration(jump),
        jump > 0 ? "later" : "earlier",
        duration(CONFIRMED_AFTER_MS - unconfirmedMs));
  }

  private static String difference(long peersAheadMs, int peers) {
    if (peers == 1) {
      return String.format(
          Locale.ROOT,
          "this machine's clock and that of the only peer differ by %s: one of them is wrong."
              + " Check both, and run a time service",
          duration(peersAheadMs));
    }
    String what =
        peersAheadMs > 0
            ? "behind most peers: their messages arrive here late, or not at all"
            : "ahead of most peers: messages from here reach them late, or not at all";
    return String.format(
        Locale.ROOT,
        "this machine's clock is %s %s. Set it, and run a time service",
        duration(peersAheadMs),
        what);
  }

  /// Formats a duration, rounded to the nearest unit, since a wrong time zone measures a little
  /// less than full hours.
  private static String duration(long millis) {
    long seconds = Math.round(Math.abs(millis) / 1_000.0);
    if (seconds < 120) {
      return seconds + " seconds";
    }
    long minutes = Math.round(seconds / 60.0);
    if (minutes < 120) {
      return minutes + " minutes";
    }
    long hours = Math.round(minutes / 60.0);
    return hours < 48 ? hours + " hours" : Math.round(hours / 24.0) + " days";
  }
}
