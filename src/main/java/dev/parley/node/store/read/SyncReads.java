package dev.parley.node.store.read;

import dev.parley.base.SipHash;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.QueryHandlers;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.purge.PurgeFilter;
import dev.parley.node.store.rows.SyncIndex;
import dev.parley.node.store.rows.TimelineScan;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Handles the queries of sync: digests of ranges, and records.
public final class SyncReads {

  final QueryHandlers handlers = new QueryHandlers();

  private final Database database;
  private final SyncIndex index;
  private final ToLongFunction<Domain> cutoffMs;
  private final PurgeFilter purged;

  public SyncReads(
      Database database, SyncIndex index, ToLongFunction<Domain> cutoffMs, PurgeFilter purged) {
    this.purged = purged;
    this.database = database;
    this.index = index;
    this.cutoffMs = cutoffMs;
    addHandlers();
  }

  public <R> R answer(Query<R> query) {
    return handlers.answer(query);
  }

  private void addHandlers() {
    handlers.on(
        SyncQuery.Cutoff.class,
        query -> new SyncResponse.Cutoff(cutoffMs.applyAsLong(query.domain())));
    handlers.on(SyncQuery.ByKey.class, this::byKey);
    handlers.on(
        SyncQuery.Digests.class,
        query -> new SyncResponse.Digests(index.tree(query.domain()).digests(query.ranges())));
    handlers.on(SyncQuery.ShortKeys.class, this::shortKeys);
    handlers.on(SyncQuery.ByShortKey.class, this::byShortKey);
    handlers.on(SyncQuery.Scan.class, this::scan);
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

  /// Looks up records by short key. The scan stops once all are found.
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

  /// Scans at most [SyncQuery#MAX_SCANNED] items; true if it has reached the end.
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
