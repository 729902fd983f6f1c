package dev.parley.node.startup;

import dev.parley.base.failure.FailureText;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.CannotStartException;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.server.PeerAcceptor;
import dev.parley.node.peers.P2pVerticle;
import dev.parley.node.pool.Pool;
import dev.parley.node.roster.NodeMembership;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the [P2pVerticle], if the process has the role p2p.
public final class P2pPart implements NodePart {

  private final Vertx vertx;
  private final NodeOptions options;
  private final KeyPart key;
  private final StorePart store;
  private final Promise<@Nullable URI> url = Promise.promise();

  private @Nullable P2pVerticle verticle;

  P2pPart(Vertx vertx, NodeOptions options, KeyPart key, StorePart store) {
    this.vertx = vertx;
    this.options = options;
    this.key = key;
    this.store = store;
  }

  @Override
  public Future<?> start(Closers closers) {
    if (!options.roles().contains(NodeRole.P2P)) {
      return Future.succeededFuture();
    }
    NodeMembership membership = store.membership();
    NodeOptions decided = options.withAccess(membership.access());
    if (membership.access() == Access.LOCAL) {
      decided = decided.withNetwork(options.network().onLoopbackOnly());
    }
    verticle =
        new P2pVerticle(
            decided, key.privateKey(), key.node().addresses(), membership, url.future());
    return closers
        .deploy(vertx, verticle)
        .recover(failure -> Future.failedFuture(explain(failure)));
  }

  private static CannotStartException explain(Throwable failure) {
    String text = FailureText.of(failure);
    if (failure instanceof Libp2pException error
        && error.reason() == Libp2pException.Reason.UNREACHABLE) {
      return new CannotStartException(
          CannotStartException.Reason.PORT_UNAVAILABLE,
          text.replaceFirst("listen on", "listen for peers on")
              + "; choose another with --p2p or the setting p2p.listen",
          failure);
    }
    return new CannotStartException(
        CannotStartException.Reason.OTHER, "cannot start the role p2p: " + text, failure);
  }

  /// Publishes the node's public URL to peers; null if this process does not know it.
  void announce(@Nullable URI found) {
    url.complete(found);
  }

  /// The addresses for peers, each with the peer id.
  public List<Multiaddr> reachable() {
    return verticle == null ? List.of() : verticle.reachable();
  }

  PeerAcceptor webSocketPeers() {
    return verticle == null ? PeerAcceptor.NONE : verticle.webSocketPeers();
  }

  /// Gracefully disconnects the peers that are connected through the HTTP port.
  Future<Void> closeWebSockets() {
    return verticle == null ? Future.succeededFuture() : verticle.webSocketPeers().close();
  }

  Pool pool() {
    return verticle == null ? Pool.NONE : verticle.pool();
  }

  Future<Void> caughtUp() {
    return verticle == null ? Future.succeededFuture() : verticle.caughtUp();
  }
}
