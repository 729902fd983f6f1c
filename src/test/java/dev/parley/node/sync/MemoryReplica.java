package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.base.SipHash;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReferenceDigest;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// A replica that keeps records in memory and computes everything anew: slow, and hard to get
/// wrong.
final class MemoryReplica implements Replica {

  static final long DAY_MS = 86_400_000;

  /// A record with all that sync computes of it.
  private record Entry(long hlc, Hash key, byte[] encoded, byte[] item) {

    static Entry of(SignedRecord record) {
      byte[] encoded = RecordCodec.encode(record);
      byte[] item = Fingerprint.item(record.key().view(), 0, Fingerprint.ofEncoded(encoded));
      return new Entry(record.hlc(), record.key(), encoded, item);
    }

    BigInteger position() {
      return Range.position(hlc, key.view());
    }
  }

  private final Map<Domain, NavigableMap<BigInteger, Entry>> entries = new EnumMap<>(Domain.class);
  private final Map<Hash, Entry> byKey = new TreeMap<>();
  long nowMs;
  long cutoffMs;
  long fileCutoffMs;

  /// Whether every query fails.
  boolean failing;

  /// A query that would return this record fails, as with a damaged table.
  Hash unreadable;

  MemoryReplica(long nowMs) {
    this.nowMs = nowMs;
    for (Domain domain : Domain.values()) {
      entries.put(domain, new TreeMap<>());
    }
  }

  /// Keeps a record, of two copies the one with the lower stamp; false if that is here already.
  boolean add(SignedRecord record) {
    Entry entry = Entry.of(record);
    Entry held = byKey.get(record.key());
    if (held != null && held.hlc() <= entry.hlc()) {
      return false;
    }
    if (held != null) {
      entries.get(record.domain()).remove(held.position());
    }
    byKey.put(record.key(), entry);
    entries.get(record.domain()).put(entry.position(), entry);
    return true;
  }

  /// Keeps a record in place of any other under its key.
  void put(SignedRecord record) {
    Entry entry = Entry.of(record);
    Entry held = byKey.put(record.key(), entry);
    if (held != null) {
      entries.get(record.domain()).remove(held.position());
    }
    entries.get(record.domain()).put(entry.position(), entry);
  }

  /// All encodings in order: equal replicas are equal here, byte for byte.
  List<Bytes> export(Domain domain) {
    return entries.get(domain).values().stream().map(entry -> Bytes.of(entry.encoded())).toList();
  }

  int size(Domain domain) {
    return entries.get(domain).size();
  }

  @Override
  public long cutoffMs(Domain domain) {
    return domain == Domain.FILES ? fileCutoffMs : cutoffMs;
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public Future<Stored> store(Domain domain, List<byte[]> records) {
    Stored done = Stored.NONE;
    for (byte[] encoded : records) {
      done = done.plus(store(domain, encoded));
    }
    return Future.succeededFuture(done);
  }

  private Stored store(Domain domain, byte[] encoded) {
    SignedRecord record;
    try {
      record = RecordCodec.decode(domain, encoded);
    } catch (MalformedException _) {
      return new Stored(0, 0, 1, 0);
    }
    return switch (Admission.of(record, nowMs, cutoffMs(domain), isPrivate())) {
      case ACCEPTABLE -> add(record) ? new Stored(1, 0, 0, 0) : new Stored(0, 1, 0, 0);
      case TOO_NEW, AGED -> new Stored(0, 0, 0, 1);
      case RESTAMPED, NOT_YET_READ -> new Stored(0, 0, 1, 0);
    };
  }

  @Override
  @SuppressWarnings("unchecked")
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    Object answer = answer(query);
    Entry damaged = unreadable == null ? null : byKey.get(unreadable);
    boolean hit =
        damaged != null
            && answer instanceof SyncResponse.Records found
            && found.records().contains(damaged.encoded());
    return failing || hit
        ? Future.failedFuture("cannot read the database")
        : Future.succeededFuture((A) answer);
  }

  private Object answer(SyncQuery<?> query) {
    return switch (query) {
      case SyncQuery.Digests asked -> {
        NavigableMap<BigInteger, byte[]> items = new TreeMap<>();
        within(asked.domain(), asked.ranges())
            .forEach(entry -> items.put(entry.position(), entry.item()));
        yield new SyncResponse.Digests(
            asked.ranges().stream().map(range -> ReferenceDigest.of(items, range)).toList());
      }
      case SyncQuery.ShortKeys asked -> {
        SipHash hash = new SipHash(asked.salt().view());
        yield new SyncResponse.ShortKeys(
            within(asked.domain(), asked.ranges()).stream()
                .mapToLong(entry -> hash.hash(entry.item()))
                .toArray(),
            false);
      }
      case SyncQuery.ByShortKey asked -> {
        SipHash hash = new SipHash(asked.salt().view());
        long[] wanted = LongStream.of(asked.shortKeys()).sorted().toArray();
        yield cut(
            within(asked.domain(), asked.ranges()).stream()
                .filter(entry -> Arrays.binarySearch(wanted, hash.hash(entry.item())) >= 0)
                .toList(),
            asked.maxBytes());
      }
      case SyncQuery.Scan asked ->
          cut(within(asked.domain(), List.of(asked.range())), asked.maxBytes());
      case SyncQuery.Cutoff _, SyncQuery.ByKey _ ->
          throw new UnsupportedOperationException(query.toString());
    };
  }

  private List<Entry> within(Domain domain, List<Range> ranges) {
    return ranges.stream()
        .flatMap(range -> entries.get(domain).subMap(range.from(), range.to()).values().stream())
        .toList();
  }

  private static SyncResponse.Records cut(List<Entry> found, int maxBytes) {
    List<byte[]> records = new ArrayList<>();
    int bytes = 0;
    for (Entry entry : found) {
      bytes += entry.encoded().length;
      if (!records.isEmpty() && bytes > maxBytes) {
        return new SyncResponse.Records(records, true);
      }
      records.add(entry.encoded());
    }
    return new SyncResponse.Records(records, false);
  }
}
