package dev.parley.node.bus;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.sync.RangeDigest;
import java.util.List;

/// The responses in sync: from the store to a [SyncQuery], and from one node to the request of
/// another. The store's responses are sent to the peer unchanged.
public sealed interface SyncResponse {

  /// Records from before this time are deleted.
  record Cutoff(long cutoffMs) implements SyncResponse {}

  /// Encoded records.
  ///
  /// @param more whether the response was truncated
  record Records(List<byte[]> records, boolean more) implements SyncResponse {

    public Records {
      records = List.copyOf(records);
    }
  }

  /// One digest for each range, in the order of the ranges.
  record Digests(List<RangeDigest> digests) implements SyncResponse {
    public Digests {
      digests = List.copyOf(digests);
    }
  }

  /// Short keys in the order of the records.
  ///
  /// @param more whether the ranges have more records than one response may name
  record ShortKeys(long[] shortKeys, boolean more) implements SyncResponse {}

  /// The response to the sync handshake. This and the following types are sent only to peers.
  ///
  /// @param edgeMs records with later HLC timestamps are not compared
  record Hello(Bytes nonce, long cutoffMs, long edgeMs) implements SyncResponse {}

  /// Coded symbols of a sketch.
  record Sketch(byte[] symbols) implements SyncResponse {}

  /// Counts the outcomes of the records that a peer has pushed during sync.
  record Push(int stored, int known, int refused) implements SyncResponse {}

  /// The request was not understood or cannot be answered now. The stream stays usable.
  record Error(String code, String message) implements SyncResponse {}
}
