package dev.parley.store;

import dev.parley.base.TokenBucket;
import dev.parley.bus.DayDigest;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Fingerprint;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.rocksdb.RocksIterator;

/**
 * Computes a digest for each day of a domain: BLAKE3 over the items of the day in (hlc, key) order.
 * Hash states are cached until a record is inserted before their end. So a past day costs nothing,
 * and today costs only the new records.
 *
 * <p>After a late record, everything after it must be hashed again. Cached states of each hour keep
 * this cheap. Since anyone can send records for the start of a large day, again and again, hashing
 * has a budget. When it is exhausted, the last digest of a past day is returned, which may be
 * stale; sync then finds the late record a few seconds later.
 */
final class DayDigests {

  /** The last minute of a query is not cached, since records still arrive there. */
  private static final long SETTLING = Hlc.of(60_000, 0);

  private static final long HOUR = Hlc.of(3_600_000, 0);

  /**
   * The fewest records for which a state (a kilobyte) is cached. Fewer take a millisecond to hash.
   */
  private static final int WORTH_KEEPING = 2_048;

  /** The budget's burst in records, a few CPU seconds. */
  private static final int REHASHED_AT_ONCE = 5_000_000;

  /** The budget's refill, a few percent of a core. */
  private static final int REHASHED_PER_SECOND = 50_000;

  /** Hashing up to this many records does not use the budget. */
  private static final int REHASHED_FREELY = 4_096;

  private record Key(Domain domain, int day) {}

  /** A running query, with the lowest timestamp that was written since it began. */
  private static final class Reading {

    private final Domain domain;
    private long lowestWritten = Long.MAX_VALUE;

    Reading(Domain domain) {
      this.domain = domain;
    }
  }

  /** The part of a day before {@code end}. */
  private static final class Prefix {

    private final Blake3.Hasher hasher;
    private long end;
    private int count;

    Prefix(long start) {
      hasher = new Blake3.Hasher();
      end = start;
    }

    Prefix(Prefix other) {
      hasher = other.hasher.copy();
      end = other.end;
      count = other.count;
    }
  }

  private final Database database;
  private final LongSupplier nowMs;
  private final TokenBucket budget;

  /** Cached hash states by the end of their prefix. A write removes the states after it. */
  private final Map<Key, TreeMap<Long, Prefix>> prefixes = new HashMap<>();

  /** The last returned digests of past days, which may be stale. */
  private final Map<Key, DayDigest> lastDigests = new HashMap<>();

  private final List<Reading> readings = new ArrayList<>();

  DayDigests(Database database, LongSupplier nowMs) {
    this.database = database;
    this.nowMs = nowMs;
    this.budget = new TokenBucket(REHASHED_PER_SECOND, REHASHED_AT_ONCE, nowMs.getAsLong());
  }

  /** Invalidates cached states after a record with this timestamp was added or removed. */
  synchronized void changed(Domain domain, long hlc) {
    for (Reading reading : readings) {
      if (reading.domain == domain) {
        reading.lowestWritten = Math.min(reading.lowestWritten, hlc);
      }
    }
    TreeMap<Long, Prefix> ofDay = prefixes.get(new Key(domain, Hlc.day(hlc)));
    if (ofDay != null) {
      ofDay.tailMap(hlc, false).clear();
    }
  }

  /** The digests of the days with records from {@code from} until before {@code to}. */
  List<DayDigest> days(Domain domain, long from, long to) {
    // Must come before the iterator, which is a snapshot.
    Reading reading = begin(domain);
    try {
      return days(reading, from, to);
    } finally {
      end(reading);
    }
  }

  private List<DayDigest> days(Reading reading, long from, long to) {
    Domain domain = reading.domain;
    List<DayDigest> days = new ArrayList<>();
    try (RocksIterator rows = database.scanOnce(Column.TIMELINE)) {
      long next = from;
      while (next < to && seek(rows, domain, next)) {
        long hlc = Keys.longAt(rows.key(), 1);
        if (hlc >= to) {
          break;
        }
        int day = Hlc.day(hlc);
        long start = Math.max(from, Hlc.startOf(day));
        long end = Math.min(to, Hlc.startOf(day + 1));
        days.add(digest(rows, reading, day, start, end));
        next = Hlc.startOf(day + 1);
      }
    }
    return days;
  }

  private synchronized Reading begin(Domain domain) {
    Reading reading = new Reading(domain);
    readings.add(reading);
    return reading;
  }

  private synchronized void end(Reading reading) {
    readings.remove(reading);
  }

  private DayDigest digest(RocksIterator rows, Reading reading, int day, long start, long end) {
    if (start != Hlc.startOf(day)) {
      Prefix part = new Prefix(start);
      hash(rows, reading.domain, part, end);
      return toDigest(day, part);
    }
    Key key = new Key(reading.domain, day);
    boolean closed = end == Hlc.startOf(day + 1);
    Prefix prefix = take(key, end);
    DayDigest before = closed ? lastDigest(key) : null;
    if (before != null && !mayRehash(before.count() - prefix.count)) {
      return before;
    }
    long settled = closed ? end : Math.max(prefix.end, end - SETTLING);
    hashKeeping(rows, reading, key, prefix, settled);
    Prefix whole = new Prefix(prefix);
    hash(rows, reading.domain, whole, end);
    DayDigest digest = toDigest(day, whole);
    if (closed) {
      answer(key, digest);
    }
    return digest;
  }

  /** Whether the budget allows hashing; if it is full, it allows any number of records. */
  synchronized boolean mayRehash(int records) {
    return records <= REHASHED_FREELY || budget.tryTake(records, nowMs.getAsLong());
  }

  private static DayDigest toDigest(int day, Prefix prefix) {
    return new DayDigest(day, prefix.count, Bytes.of(prefix.hasher.digest()));
  }

  private synchronized DayDigest lastDigest(Key key) {
    return lastDigests.get(key);
  }

  private synchronized void answer(Key key, DayDigest digest) {
    lastDigests.put(key, digest);
  }

  private synchronized Prefix take(Key key, long end) {
    TreeMap<Long, Prefix> ofDay = prefixes.get(key);
    Map.Entry<Long, Prefix> known = ofDay == null ? null : ofDay.floorEntry(end);
    return known == null ? new Prefix(Hlc.startOf(key.day)) : new Prefix(known.getValue());
  }

  /** Caches a prefix, unless a write has changed it meanwhile. */
  private synchronized void keep(Reading reading, Key key, Prefix prefix, boolean last) {
    if (reading.lowestWritten < prefix.end) {
      return;
    }
    TreeMap<Long, Prefix> ofDay = prefixes.computeIfAbsent(key, unknown -> new TreeMap<>());
    if (last) {
      // Of the states between full hours only the newest is kept.
      ofDay.keySet().removeIf(end -> (end - Hlc.startOf(key.day)) % HOUR != 0);
    }
    ofDay.put(prefix.end, prefix);
  }

  /** Continues hashing, and caches a state at each full hour and at the end. */
  private void hashKeeping(
      RocksIterator rows, Reading reading, Key key, Prefix prefix, long settled) {
    long start = Hlc.startOf(key.day);
    int kept = prefix.count;
    while (prefix.end < settled) {
      long hour = start + ((prefix.end - start) / HOUR + 1) * HOUR;
      hash(rows, reading.domain, prefix, Math.min(hour, settled));
      if (prefix.count - kept >= WORTH_KEEPING && prefix.end < settled) {
        keep(reading, key, new Prefix(prefix), false);
        kept = prefix.count;
      }
    }
    keep(reading, key, new Prefix(prefix), true);
  }

  private static void hash(RocksIterator rows, Domain domain, Prefix prefix, long end) {
    if (prefix.end >= end) {
      return;
    }
    boolean there = seek(rows, domain, prefix.end);
    while (there) {
      byte[] key = rows.key();
      if (key[0] != domain.ordinal() || Keys.longAt(key, 1) >= end) {
        break;
      }
      prefix.hasher.update(key, 1 + Keys.HLC, Hash.LENGTH);
      prefix.hasher.update(rows.value(), 0, Fingerprint.LENGTH);
      prefix.count++;
      rows.next();
      there = rows.isValid();
    }
    prefix.end = end;
  }

  private static boolean seek(RocksIterator rows, Domain domain, long hlc) {
    rows.seek(Keys.timelineAt(domain, hlc));
    return rows.isValid() && rows.key()[0] == domain.ordinal();
  }
}
