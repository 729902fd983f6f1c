package dev.parley.node.store.read;

import dev.parley.base.SipHash;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.QueryHandlers;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MerkleTrees;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.rows.TimelineScan;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.rocksdb.RocksIterator;

/** Handles the queries of sync: trees, digests of ranges, and records. */
public final class SyncReads {

  /** The maximum number of items in one sync response. */
  static final int MAX_ITEMS = 65_536;

  final QueryHandlers handlers = new QueryHandlers();

  private final Database database;
  private final MerkleTrees trees;
  private final SyncIndex index;
  private final ToLongFunction<Domain> cutoffMs;
  private final HybridClock clock;
  private final PurgeFilter purged;

  public SyncReads(
      Database database,
      SyncIndex index,
      ToLongFunction<Domain> cutoffMs,
      HybridClock clock,
      PurgeFilter purged) {
    this.purged = purged;
    this.database = database;
    this.index = index;
    this.trees = index.trees();
    this.cutoffMs = cutoffMs;
    this.clock = clock;
    addHandlers();
  }

  public <R> R answer(Query<R> query) {
    return handlers.answer(query);
  }

  private void addHandlers() {
    handlers.on(
        SyncQuery.Cutoff.class,
        query -> new SyncResponse.Cutoff(cutoffMs.applyAsLong(query.domain())));
    handlers.on(SyncQuery.Roots.class, query -> roots());
    handlers.on(
        SyncQuery.Level1.class,
        query -> new SyncResponse.Hashes(trees.of(query.domain()).level1()));
    handlers.on(SyncQuery.Leaves.class, this::leaves);
    handlers.on(SyncQuery.Items.class, this::items);
    handlers.on(SyncQuery.ByKey.class, this::byKey);
    handlers.on(
        SyncQuery.Digests.class,
        query -> new SyncResponse.Digests(index.digests(query.domain()).of(query.ranges())));
    handlers.on(SyncQuery.ShortKeys.class, this::shortKeys);
    handlers.on(SyncQuery.ByShortKey.class, this::byShortKey);
    handlers.on(SyncQuery.Scan.class, this::scan);
  }

  private SyncResponse.Roots roots() {
    List<Bytes> roots = new ArrayList<>();
    List<Long> counts = new ArrayList<>();
    for (Domain domain : Domain.values()) {
      roots.add(Bytes.of(trees.of(domain).root()));
      counts.add(trees.of(domain).count());
    }
    return new SyncResponse.Roots(roots, counts, cutoffMs.applyAsLong(Domain.MESSAGES));
  }

  private SyncResponse.Hashes leaves(SyncQuery.Leaves asked) {
    ByteArrayOutputStream hashes = new ByteArrayOutputStream();
    for (byte parent : asked.parents().view()) {
      hashes.writeBytes(trees.of(asked.domain()).leaves(parent & 0xff));
    }
    return new SyncResponse.Hashes(hashes.toByteArray());
  }

  private SyncResponse.Items items(SyncQuery.Items asked) {
    List<byte[]> items = new ArrayList<>();
    boolean withFuture =
        Admission.acceptsFuture(asked.domain(), database.options().network() != null);
    long cutoff = asked.domain().expires() ? Hlc.of(asked.cutoffMs(), 0) : 0;
    try (RocksIterator rows = database.within(Column.seen(asked.domain()))) {
      for (int bucket : asked.buckets()) {
        byte[] prefix = {(byte) (bucket >>> 8), (byte) bucket};
        for (rows.seek(prefix); rows.isValid(); rows.next()) {
          byte[] key = rows.key();
          if (!Keys.startsWith(key, prefix)) {
            break;
          }
          IndexEntry seen = IndexEntry.of(rows.value());
          // Other nodes reject a record from the future until its time has come.
          if (seen.hlc() >= cutoff && (withFuture || !clock.isAhead(seen.hlc()))) {
            if (items.size() == MAX_ITEMS) {
              return new SyncResponse.Items(items, true);
            }
            items.add(Fingerprint.item(key, 0, seen.fingerprint()));
          }
        }
      }
    }
    return new SyncResponse.Items(items, false);
  }

  private SyncResponse.Records byKey(SyncQuery.ByKey asked) {
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes(), purged);
    for (Hash key : asked.keys()) {
      if (!found.add(key)) {
        break;
      }
    }
    return found.toAnswer();
  }

  private SyncResponse.ShortKeys shortKeys(SyncQuery.ShortKeys asked) {
    SipHash hash = new SipHash(asked.salt().view());
    LongStream.Builder keys = LongStream.builder();
    boolean all =
        scanLimited(
            asked.domain(),
            asked.ranges(),
            item -> {
              keys.add(hash.hash(item));
              return true;
            });
    return new SyncResponse.ShortKeys(keys.build().toArray(), !all);
  }

  /** Looks up records by short key. The scan stops once all are found. */
  private SyncResponse.Records byShortKey(SyncQuery.ByShortKey asked) {
    SipHash hash = new SipHash(asked.salt().view());
    long[] wanted = asked.shortKeys().clone();
    Arrays.sort(wanted);
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes(), purged);
    boolean all =
        scanLimited(
            asked.domain(),
            asked.ranges(),
            item ->
                Arrays.binarySearch(wanted, hash.hash(item)) < 0
                    || found.add(TimelineScan.keyOf(item)) && found.asked() < wanted.length);
    SyncResponse.Records answer = found.toAnswer();
    boolean more = answer.more() || !all && found.asked() < wanted.length;
    return new SyncResponse.Records(answer.records(), more);
  }

  /** Scans at most {@link SyncQuery#MAX_SCANNED} items; true if it has reached the end. */
  private boolean scanLimited(Domain domain, List<Range> ranges, Predicate<byte[]> each) {
    int[] scanned = {0};
    try (TimelineScan timeline = new TimelineScan(database, domain)) {
      return timeline.items(
          ranges, item -> ++scanned[0] <= SyncQuery.MAX_SCANNED && each.test(item));
    }
  }

  private SyncResponse.Records scan(SyncQuery.Scan asked) {
    RecordReader found = new RecordReader(database, asked.domain(), asked.maxBytes(), purged);
    try (TimelineScan timeline = new TimelineScan(database, asked.domain())) {
      timeline.items(List.of(asked.range()), item -> found.add(TimelineScan.keyOf(item)));
    }
    return found.toAnswer();
  }
}
