package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.List;

/// A query from sync to the store.
///
/// @param <A> the type of the response
public sealed interface SyncQuery<A extends SyncResponse> extends Query<A> {

  /// The maximum number of records that a query by short keys looks at: a megabyte of keys.
  int MAX_SCANNED = 131_072;

  /// The time before which the records of a domain are deleted; 0 if they never are.
  record Cutoff(Domain domain) implements SyncQuery<SyncResponse.Cutoff> {}

  /// Records by key, as many as exist and fit into `maxBytes`.
  record ByKey(Domain domain, List<Hash> keys, int maxBytes)
      implements SyncQuery<SyncResponse.Records> {

    public ByKey {
      keys = List.copyOf(keys);
    }
  }

  /// The root of the Merkle tree over each range.
  record Digests(Domain domain, List<Range> ranges) implements SyncQuery<SyncResponse.Digests> {
    public Digests {
      ranges = List.copyOf(ranges);
    }
  }

  /// The salted short keys of the records in some ranges, up to [#MAX_SCANNED].
  record ShortKeys(Domain domain, List<Range> ranges, Bytes salt)
      implements SyncQuery<SyncResponse.ShortKeys> {
    public ShortKeys {
      ranges = List.copyOf(ranges);
    }
  }

  /// Records by short key, in the order of their positions. The response is cut at `maxBytes`, or
  /// after [#MAX_SCANNED] records were looked at.
  record ByShortKey(Domain domain, List<Range> ranges, Bytes salt, long[] shortKeys, int maxBytes)
      implements SyncQuery<SyncResponse.Records> {
    public ByShortKey {
      ranges = List.copyOf(ranges);
    }
  }

  /// The first records of a range, as many as fit into `maxBytes`.
  record Scan(Domain domain, Range range, int maxBytes)
      implements SyncQuery<SyncResponse.Records> {}
}
