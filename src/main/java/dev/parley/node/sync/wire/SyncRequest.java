package dev.parley.node.sync.wire;

import dev.parley.node.bus.SyncResponse;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.List;
import java.util.Random;

/// A request to a peer. Its simple class name is its name in the protocol.
///
/// @param <A> the type of the response
public sealed interface SyncRequest<A extends SyncResponse> {

  /// Sends records that the peer does not have.
  record Push(Domain domain, List<byte[]> records) implements SyncRequest<SyncResponse.Push> {

    public Push {
      records = List.copyOf(records);
    }
  }

  /// Begins a session. Both nonces make the salt of its short keys.
  record Hello(Bytes nonce, long cutoffMs) implements SyncRequest<SyncResponse.Hello> {

    public static final int NONCE_LENGTH = 16;

    public static Bytes newNonce(Random random) {
      byte[] nonce = new byte[NONCE_LENGTH];
      random.nextBytes(nonce);
      return Bytes.of(nonce);
    }
  }

  /// Requests the peer's retention cutoff for a domain.
  record Cutoff(Domain domain) implements SyncRequest<SyncResponse.Cutoff> {}

  /// The [short digest][ShortDigests] of each range.
  record Digests(Domain domain, List<Range> ranges) implements SyncRequest<SyncResponse.Digests> {
    public Digests {
      ranges = List.copyOf(ranges);
    }
  }

  /// Coded symbols of the short keys of some ranges.
  record Sketch(Domain domain, List<Range> ranges, int from, int count)
      implements SyncRequest<SyncResponse.Sketch> {
    public Sketch {
      ranges = List.copyOf(ranges);
    }
  }

  /// Records of some ranges by short key, in the order of their positions.
  record Fetch(Domain domain, List<Range> ranges, Bytes shortKeys)
      implements SyncRequest<SyncResponse.Records> {
    public Fetch {
      ranges = List.copyOf(ranges);
    }
  }

  /// The first records of a range, in the order of their positions.
  record Scan(Domain domain, Range range) implements SyncRequest<SyncResponse.Records> {}
}
