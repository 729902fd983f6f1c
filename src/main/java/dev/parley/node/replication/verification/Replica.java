package dev.parley.node.replication.verification;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.List;

/// The records of this node, as sync reads them and adds to them.
public interface Replica {

  <A extends SyncResponse> Future<A> ask(SyncQuery<A> query);

  /// Verifies encoded records of a peer and stores those that are valid and new.
  Future<Stored> store(Domain domain, List<byte[]> records);

  /// Verifies and stores records, and accounts the new ones to the peer.
  ///
  /// @param limited whether they also add to its [rate-limit debt][#debtMillis]
  default Future<Stored> store(Domain domain, List<byte[]> records, String peer, boolean limited) {
    return store(domain, records);
  }

  /// How long a peer's next records must wait, because it has brought too many bytes.
  default long debtMillis(String peer) {
    return 0;
  }

  /// Returns the domain's retention cutoff; 0 if its records never expire.
  long cutoffMs(Domain domain);

  long nowMs();

  /// Whether the node belongs to a private network.
  default boolean isPrivate() {
    return false;
  }

  /// How many records of a peer were stored, and how many were not.
  ///
  /// @param stored new here
  /// @param known here already
  /// @param forged invalid; an honest node never sends these
  /// @param untimely ahead of this node's clock, past its retention or purged, which is not
  ///   penalized
  record Stored(int stored, int known, int forged, int untimely) {

    public static final Stored NONE = new Stored(0, 0, 0, 0);

    public Stored plus(Stored other) {
      return new Stored(
          stored + other.stored,
          known + other.known,
          forged + other.forged,
          untimely + other.untimely);
    }
  }
}
