package dev.parley.store;

import dev.parley.base.SipHash;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Fingerprint;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.HybridClock;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.rocksdb.RocksIterator;

/** Answers the queries of sync: trees, digests of days, and records. */
final class SyncReads {

  /** Items of one answer. */
  static final int MAX_ITEMS = 65_536;

  /** Short keys of one answer, 8 bytes each: more would not fit into the memory of a sketch. */
  static final int MAX_SHORT_KEYS = 8_000_000;

  private final Database database;
  private final MerkleTrees trees;
  private final DayDigests days;
  private final LongSupplier cutoffMs;
  private final HybridClock clock;

  SyncReads(
      Database database,
      MerkleTrees trees,
      DayDigests days,
      LongSupplier cutoffMs,
      HybridClock clock) {
    this.database = database;
    this.trees = trees;
    this.days = days;
    this.cutoffMs = cutoffMs;
    this.clock = clock;
  }

  SyncAnswer answer(SyncQuery<?> query) {
    if (query instanceof SyncQuery.Cutoff) {
      return new SyncAnswer.Cutoff(cutoffMs.getAsLong());
    } else if (query instanceof SyncQuery.Roots) {
      return roots();
    } else if (query instanceof SyncQuery.Level1 asked) {
      return new SyncAnswer.Hashes(trees.of(asked.domain()).level1());
    } else if (query instanceof SyncQuery.Leaves asked) {
      return leaves(asked);
    } else if (query instanceof SyncQuery.Items asked) {
      return items(asked);
    } else if (query instanceof SyncQuery.ByKey asked) {
      return byKey(asked);
    } else if (query instanceof SyncQuery.Days asked) {
      return new SyncAnswer.Days(days.days(asked.domain(), from(asked.span()), to(asked.span())));
    } else if (query instanceof SyncQuery.ShortKeys asked) {
      return shortKeys(asked);
    } else if (query instanceof SyncQuery.ByShortKey asked) {
      return byShortKey(asked);
    } else if (query instanceof SyncQuery.Newest asked) {
      return newest(asked);
    } else {
      return day((SyncQuery.Day) query);
    }
  }

  private SyncAnswer.Roots roots() {
    List<Bytes> roots = new ArrayList<>();
    List<Long> counts = new ArrayList<>();
    for (Domain domain : Domain.values()) {
      roots.add(Bytes.of(trees.of(domain).root()));
      counts.add(trees.of(domain).count());
    }
    return new SyncAnswer.Roots(roots, counts, cutoffMs.getAsLong());
  }

  private SyncAnswer.Hashes leaves(SyncQuery.Leaves asked) {
    ByteArrayOutputStream hashes = new ByteArrayOutputStream();
    for (byte parent : asked.parents().view()) {
      hashes.writeBytes(trees.of(asked.domain()).leaves(parent & 0xff));
    }
    return new SyncAnswer.Hashes(hashes.toByteArray());
  }

  private SyncAnswer.Items items(SyncQuery.Items asked) {
    List<byte[]> items = new ArrayList<>();
    long cutoff = asked.domain() == Domain.MESSAGES ? Hlc.of(asked.cutoffMs(), 0) : 0;
    try (RocksIterator rows = database.within(Column.seen(asked.domain().ordinal()))) {
      for (int bucket : asked.buckets()) {
        byte[] prefix = {(byte) (bucket >>> 8), (byte) bucket};
        for (rows.seek(prefix); rows.isValid(); rows.next()) {
          byte[] key = rows.key();
          if (!Keys.startsWith(key, prefix)) {
            break;
          }
          IndexEntry seen = IndexEntry.of(rows.value());
          // Other nodes refuse a record from the future until its time has come.
          if (seen.hlc() >= cutoff && !clock.isAhead(seen.hlc())) {
            if (items.size() == MAX_ITEMS) {
              return new SyncAnswer.Items(items, true);
            }
            items.add(Fingerprint.item(key, 0, seen.fingerprint()));
          }
        }
      }
    }
    return new SyncAnswer.Items(items, false);
  }

  private SyncAnswer.Records byKey(SyncQuery.ByKey asked) {
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes());
    for (Hash key : asked.keys()) {
      if (!found.add(key)) {
        break;
      }
    }
    return found.toAnswer();
  }

  private SyncAnswer.ShortKeys shortKeys(SyncQuery.ShortKeys asked) {
    SipHash hash = new SipHash(asked.salt().view());
    LongList keys = new LongList();
    try (Scan scan = new Scan(asked.domain(), asked.days(), asked.span())) {
      scan.all((item, key) -> keys.add(hash.hash(item)) < MAX_SHORT_KEYS);
    }
    return new SyncAnswer.ShortKeys(keys.toArray());
  }

  /** Ends as soon as all are found; if one of them is deleted, all records are scanned. */
  private SyncAnswer.Records byShortKey(SyncQuery.ByShortKey asked) {
    SipHash hash = new SipHash(asked.salt().view());
    long known = -1L << Long.SIZE - asked.keyBits();
    long[] wanted = LongStream.of(asked.shortKeys()).sorted().distinct().toArray();
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes());
    EachItem each =
        (item, key) -> {
          if (Arrays.binarySearch(wanted, hash.hash(item) & known) < 0) {
            return true;
          }
          return found.add(Keys.hash(key, 1 + Keys.HLC)) && found.asked() < wanted.length;
        };
    try (Scan scan = new Scan(asked.domain(), asked.days(), asked.span())) {
      boolean ended = scan.behind(asked.after(), each);
      if (ended && !asked.after().isEmpty()) {
        scan.upTo(asked.after(), each);
      }
    }
    return found.toAnswer();
  }

  private SyncAnswer.Records day(SyncQuery.Day asked) {
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes());
    try (Scan scan = new Scan(asked.domain(), List.of(asked.day()), asked.span())) {
      scan.behind(asked.after(), (item, key) -> found.add(Keys.hash(key, 1 + Keys.HLC)));
    }
    return found.toAnswer();
  }

  private SyncAnswer.Newest newest(SyncQuery.Newest asked) {
    byte[] from = Keys.timelineAt(asked.domain(), from(asked.span()));
    try (RocksIterator rows = database.within(Column.TIMELINE)) {
      rows.seekForPrev(Keys.timelineAt(asked.domain(), to(asked.span())));
      boolean found = rows.isValid() && Arrays.compareUnsigned(rows.key(), from) >= 0;
      return new SyncAnswer.Newest(
          found ? Bytes.of(Keys.slice(rows.key(), 1, Keys.HLC + Hash.LENGTH)) : Bytes.EMPTY);
    }
  }

  /** Takes an item and its key in the timeline; false to stop. The item's array is reused. */
  private interface EachItem {
    boolean take(byte[] item, byte[] key);
  }

  /** Scans the items of some days within a span, in (hlc, key) order. */
  private final class Scan implements AutoCloseable {

    private final Domain domain;
    private final int[] days;
    private final SyncQuery.Span span;
    private final RocksIterator rows = database.scanOnce(Column.TIMELINE);
    private final byte[] item = new byte[Fingerprint.ITEM_LENGTH];

    Scan(Domain domain, List<Integer> days, SyncQuery.Span span) {
      this.domain = domain;
      this.days = days.stream().mapToInt(day -> day).sorted().distinct().toArray();
      this.span = span;
    }

    /** Scans all items; false if {@code each} stopped the scan. */
    boolean all(EachItem each) {
      return scan(Bytes.EMPTY, null, each);
    }

    /** Begins after a position; an empty one stands for the start. */
    boolean behind(Bytes position, EachItem each) {
      return scan(position, null, each);
    }

    boolean upTo(Bytes position, EachItem each) {
      return scan(Bytes.EMPTY, position.view(), each);
    }

    private boolean scan(Bytes after, byte[] last, EachItem each) {
      byte[] behind = Keys.timelineBehind(domain, after);
      for (int day : days) {
        byte[] from = Keys.timelineAt(domain, Math.max(from(span), Hlc.startOf(day)));
        long to = Math.min(to(span), Hlc.startOf(day + 1));
        for (rows.seek(later(from, behind)); rows.isValid(); rows.next()) {
          byte[] key = rows.key();
          if (key[0] != domain.ordinal() || Keys.longAt(key, 1) >= to || isBehind(key, last)) {
            break;
          }
          System.arraycopy(key, 1 + Keys.HLC, item, 0, Hash.LENGTH);
          System.arraycopy(rows.value(), 0, item, Hash.LENGTH, Fingerprint.LENGTH);
          if (!each.take(item, key)) {
            return false;
          }
        }
      }
      return true;
    }

    private static byte[] later(byte[] one, byte[] other) {
      return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
    }

    private static boolean isBehind(byte[] key, byte[] position) {
      return position != null
          && Arrays.compareUnsigned(key, 1, key.length, position, 0, position.length) > 0;
    }

    @Override
    public void close() {
      rows.close();
    }
  }

  private static long from(SyncQuery.Span span) {
    return Hlc.of(span.fromMs(), 0);
  }

  private static long to(SyncQuery.Span span) {
    return Hlc.of(span.toMs(), 0);
  }

  /** A growing array. */
  private static final class LongList {

    private long[] values = new long[1_024];
    private int size;

    int add(long value) {
      if (size == values.length) {
        values = Arrays.copyOf(values, 2 * size);
      }
      values[size++] = value;
      return size;
    }

    long[] toArray() {
      return Arrays.copyOf(values, size);
    }
  }
}
