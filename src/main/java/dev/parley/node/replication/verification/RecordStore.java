package dev.parley.node.replication.verification;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.List;

/// The store of this node. Futures complete on the loop of the caller.
public interface RecordStore {

  <A extends SyncResponse> Future<A> ask(SyncQuery<A> query);

  /// Applies verified records of other nodes in order; fails if the writer cannot take them.
  Future<List<Outcome>> submit(List<SignedRecord> records);

  /// Reports the clocks of peers: messages expire only by a time that most of them confirm.
  void compareClocks(PeerClocks clocks);

  /// Whether the store obeys a roster, and so its purges.
  default boolean isPrivate() {
    return false;
  }

  /// Returns the domain's retention cutoff; 0 if its records never expire.
  long cutoffMs(Domain domain);

  long nowMs();
}
