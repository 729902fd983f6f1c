package dev.parley.node.sync;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Addresses;
import dev.parley.node.replication.HostVerticle;
import dev.parley.node.replication.verification.RecordVerifier;
import io.vertx.core.Future;
import java.util.function.Function;
import java.util.function.Predicate;

/// Anti-entropy: compares this node with its peers, and pulls the records that gossip has missed.
///
/// [Sync] schedules the sessions, and [SyncServer] answers those of peers. Both reach the store
/// through [RecordVerifier], which asks the readers for digests and sends verified records to the
/// writer, over the event bus. [SiblingPositions] tells the event feed how far each sibling has
/// been replicated.
///
/// Deploy it before the host listens, so that the first peer already learns of its protocols.
public final class SyncVerticle extends HostVerticle {

  private final Host host;
  private final Addresses addresses;
  private final RecordVerifier verifier;
  private final long tickMillis;
  private final Predicate<PeerId> isSibling;
  private final Function<PeerId, Future<Void>> authorize;
  @LateInit private Sync sync;

  /// @param authorize runs before each session, and fails if the peer may no longer replicate
  public SyncVerticle(
      Host host,
      Addresses addresses,
      RecordVerifier verifier,
      long tickMillis,
      Predicate<PeerId> isSibling,
      Function<PeerId, Future<Void>> authorize) {
    super(host.loop());
    this.host = host;
    this.addresses = addresses;
    this.verifier = verifier;
    this.tickMillis = tickMillis;
    this.isSibling = isSibling;
    this.authorize = authorize;
  }

  @Override
  protected Future<?> startOnLoop() {
    sync = new Sync(host, verifier, tickMillis);
    sync.beforeEachSession(authorize);
    sync.confirm(new SiblingPositions(host, isSibling, vertx.eventBus(), addresses));
    sync.start();
    return Future.succeededFuture();
  }

  /// Returns the running protocol, for use on the host's loop.
  public Sync sync() {
    return sync;
  }

  @Override
  protected Future<?> stopOnLoop() {
    sync.close();
    return Future.succeededFuture();
  }
}
