package dev.parley.sim;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/// All that a store holds, for those who stand outside of the network.
final class StoreSnapshot {

  /// Later than anything in a simulation.
  private static final long END = 1L << 42;

  private StoreSnapshot() {}

  /// The digest of each domain.
  static List<RangeDigest> digests(InlineStore store, ToLongFunction<Domain> cutoffs) {
    List<RangeDigest> digests = new ArrayList<>();
    for (Domain domain : Domain.values()) {
      SyncQuery.Digests query =
          new SyncQuery.Digests(domain, List.of(kept(domain, cutoffs.applyAsLong(domain))));
      digests.addAll(store.answer(query).digests());
    }
    return digests;
  }

  private static Range kept(Domain domain, long cutoffMs) {
    return Range.ofMs(domain.expires() ? cutoffMs : 0, END);
  }

  /// All records of a domain as they are encoded, in the order of their stamps.
  static List<Bytes> export(InlineStore store, Domain domain, long cutoffMs) {
    SyncQuery.Scan query = new SyncQuery.Scan(domain, kept(domain, cutoffMs), Integer.MAX_VALUE);
    return store.answer(query).records().stream().map(Bytes::of).toList();
  }

  static List<SignedRecord> records(InlineStore store, Domain domain, long cutoffMs) {
    return export(store, domain, cutoffMs).stream()
        .map(encoded -> RecordCodec.decode(domain, encoded.view()))
        .toList();
  }
}
