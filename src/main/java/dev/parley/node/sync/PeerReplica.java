package dev.parley.node.sync;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A per-peer view of the replica, which accounts the peer's records and throttles it above its
/// bandwidth limit.
///
/// @param isPush whether the peer pushes the records. Pushes never wait, since that would delay
///   those of other peers
/// @param isUnlimited whether the peer is currently exempt from the limit
record PeerReplica(
    Replica replica, Loop loop, String peer, boolean isPush, BooleanSupplier isUnlimited)
    implements Replica {

  /// The longest wait for a peer's rate limit, during which records stay in memory. Beyond it they
  /// are rejected, and a later session fetches them again.
  private static final long MAX_WAIT_MILLIS = 20_000;

  @Override
  public Future<Stored> store(Domain domain, List<byte[]> records) {
    boolean limited = !isUnlimited.getAsBoolean();
    long debt = limited ? replica.debtMillis(peer) : 0;
    if (debt == 0) {
      return replica.store(domain, records, peer, limited);
    }
    if (isPush || debt > MAX_WAIT_MILLIS) {
      return Future.failedFuture(
          new Libp2pException(
              Reason.LIMIT, "new records arrive faster than the limit for one peer"));
    }
    Promise<Void> paid = Promise.promise();
    loop.schedule(debt, paid::complete);
    return paid.future().compose(_ -> replica.store(domain, records, peer, true));
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return replica.ask(query);
  }

  @Override
  public long cutoffMs(Domain domain) {
    return replica.cutoffMs(domain);
  }

  @Override
  public long nowMs() {
    return replica.nowMs();
  }

  @Override
  public boolean isPrivate() {
    return replica.isPrivate();
  }
}
