package dev.parley.node.store.retention;

import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.NetworkSettings;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A private node's effective retention for messages or files: the longest that the roster has set
/// at this node in the last week. This grace period lets admins revert a mistake before data is
/// lost. Any thread may read; only the writer's thread reports changes.
final class RetentionDays {

  /// The number of days that represents unlimited retention.
  static final long FOREVER = 1L << 30;

  /// How long the previous retention stays in force after it is shortened.
  static final long GRACE_MS = 7 * Hlc.DAY_MS;

  private static final Logger LOG = LoggerFactory.getLogger(RetentionDays.class);

  /// The end of a grace period is rounded up to this, which bounds their number.
  private static final long STEP_MS = 3_600_000;

  /// A retention in days, and until when it is in force.
  private record Period(long days, long untilMs) {}

  private final Database database;
  private final Domain domain;
  private final byte[] key;
  private final LongSupplier nowMs;

  /// The earlier settings, the longest first, and then the current one. Empty if none is known.
  private volatile List<Period> periods;

  private volatile boolean hasRoster;

  /// @param nowMs a clock that does not jump ahead: see [ExpiryClock]
  RetentionDays(Database database, Domain domain, LongSupplier nowMs) {
    this.domain = domain;
    this.key = (domain.kind() + " days").getBytes(StandardCharsets.US_ASCII);
    this.database = database;
    this.nowMs = nowMs;
    periods = decode(database.metadata(key));
  }

  /// Returns the effective retention in days. Nothing expires until the roster is known.
  long inForce() {
    if (!hasRoster) {
      return FOREVER;
    }
    long now = nowMs.getAsLong();
    for (Period period : periods) {
      if (period.untilMs() > now) {
        return period.days();
      }
    }
    return FOREVER;
  }

  /// Applies the roster's retention setting. Call it at startup, and after each roster change.
  void update(RosterSummary roster) {
    if (roster.root() != null) {
      NetworkSettings settings = roster.settings();
      long days = domain == Domain.FILES ? settings.effectiveFileDays() : settings.messageDays();
      change(days <= 0 || days > FOREVER ? FOREVER : days);
    }
    hasRoster = roster.root() != null;
  }

  private void change(long days) {
    List<Period> before = periods;
    if (!before.isEmpty() && before.getLast().days() == days) {
      return;
    }
    if (before.isEmpty() && hasRecords()) {
      // The directory has just become private or was repaired, so no admin has chosen a retention
      // for its existing records.
      before = List.of(new Period(FOREVER, Long.MAX_VALUE));
    }
    long now = nowMs.getAsLong();
    long end = Math.floorDiv(now + GRACE_MS + STEP_MS - 1, STEP_MS) * STEP_MS;
    List<Period> after = new ArrayList<>();
    long covered = now;
    for (Period period : before) {
      long until = Math.min(period.untilMs(), end);
      if (period.days() > days && until > covered) {
        after.add(new Period(period.days(), until));
        covered = until;
      }
    }
    after.add(new Period(days, Long.MAX_VALUE));
    periods = List.copyOf(after);
    try {
      database.metadata(key, encode(after));
    } catch (RocksDBException e) {
      // The next startup detects that the roster differs from the stored state, and restarts the
      // grace period.
      LOG.warn("cannot store how long {}s are kept: {}", domain.kind(), e.getMessage());
    }
  }

  private boolean hasRecords() {
    try {
      return Keys.newest(database, domain, Long.MAX_VALUE) != 0;
    } catch (StoreException damaged) {
      return true;
    }
  }

  private static byte[] encode(List<Period> periods) {
    ByteBuffer out = ByteBuffer.allocate(2 * Long.BYTES * periods.size());
    periods.forEach(period -> out.putLong(period.days()).putLong(period.untilMs()));
    return out.array();
  }

  private static List<Period> decode(byte @Nullable [] stored) {
    List<Period> periods = new ArrayList<>();
    ByteBuffer in = ByteBuffer.wrap(stored == null ? new byte[0] : stored);
    while (in.remaining() >= 2 * Long.BYTES) {
      periods.add(new Period(in.getLong(), in.getLong()));
    }
    return List.copyOf(periods);
  }
}
