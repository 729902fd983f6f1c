package dev.parley.node;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.crypto.JoinLink;
import dev.parley.libp2p.Multiaddr;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.http.pages.Resources;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A running node inside a Vert.x. Several nodes can run in the same one. */
@Stable
@NullMarked
public final class Parley {

  /** The version, and the time of its release. */
  private static final List<String> RELEASE = Resources.text("/version.txt").lines().toList();

  private final Vertx vertx;
  private final NodeParts parts;
  private final Closers closers;
  private final String deployment;
  private final AtomicBoolean isCloseRequested = new AtomicBoolean();

  /** Its future has no context, so what is chained to it goes on when the Vert.x is closed. */
  private final Promise<Void> closed = Promise.promise();

  private Parley(Vertx vertx, NodeParts parts, Closers closers, String deployment) {
    this.vertx = vertx;
    this.parts = parts;
    this.closers = closers;
    this.deployment = deployment;
  }

  /**
   * Starts a node. The future succeeds when all ports are open. It fails with a message for the
   * operator, and then everything is closed again.
   *
   * <p>A node that is started from a verticle stops with that verticle, and each node stops with
   * its Vert.x.
   */
  public static Future<Parley> create(Vertx vertx, ParleyOptions options) {

    BusCodec.registerAll(vertx.eventBus());
    NodeParts parts = NodeParts.of(vertx, options);
    Closers closers = new Closers();
    return vertx
        .deployVerticle(new NodeVerticle(parts.inStartOrder(), closers))
        .map(deployment -> new Parley(vertx, parts, closers, deployment))
        .recover(failure -> Future.failedFuture(stable(failure)));
  }

  /** An application cannot catch the store's own exception, which is internal. */
  private static Throwable stable(Throwable failure) {
    return failure instanceof StoreException
        ? new CannotStart(
            CannotStart.Reason.STORAGE, Objects.requireNonNull(failure.getMessage()), failure)
        : failure;
  }

  /** The version of Parley. It isn't read from the manifest, which may be another program's. */
  public static String version() {
    return RELEASE.get(0);
  }

  static Instant released() {
    return Instant.parse(RELEASE.get(1));
  }

  /** The id of this node, which clients sign for. */
  @Internal
  public NodeId peerId() {
    return parts.key().node().id();
  }

  /** The event bus addresses of the node's verticles. */
  @Internal
  public Addresses addresses() {
    return Addresses.of(peerId());
  }

  /**
   * A new router with the node's API and pages, to mount on the application's own server:
   *
   * <pre>{@code router.route("/chat/*").subRouter(node.router());}</pre>
   *
   * <p>It answers every path below the prefix, and clients sign the path without the prefix. Any
   * number of verticles may call this method, or share one router. After {@link #close} the router
   * answers 503.
   *
   * @throws IllegalStateException if the node lacks the role {@link NodeRole#HTTP}
   */
  public Router router() {
    return parts.http().router();
  }

  /** The node's own HTTP port; -1 if it has none, and after closing. */
  public int httpPort() {
    return closers.isClosing() ? -1 : parts.http().port();
  }

  /** The node's HTTPS port; -1 if it has no domain, and after closing. */
  public int httpsPort() {
    return closers.isClosing() ? -1 : parts.http().httpsPort();
  }

  /**
   * Succeeds when the HTTPS port has its first certificate; at once if there is no such port. Until
   * then nobody can open the node's links. The node keeps trying, so the future never fails.
   */
  public Future<Void> certified() {
    return httpsPort() < 0 ? Future.succeededFuture() : parts.http().certified();
  }

  /** Who may use the node. */
  public Access access() {
    return parts.store().membership().access();
  }

  /** The id of the node's private network; null unless the node is private. */
  public @Nullable Hash networkId() {
    return parts.store().membership().network();
  }

  /**
   * The link that makes the first admin of the private network that this node has founded. Whoever
   * joins by it also becomes the operator. Each start makes a new one and revokes the last. Null
   * once one has been used, and at every other node.
   */
  public @Nullable JoinLink firstLink() {
    return parts.store().firstLink();
  }

  /**
   * Makes a user a member of the node's private network, without a link. It changes nothing for
   * somebody who is in already, or at a node that is not private. Somebody who was removed comes
   * back.
   *
   * <p>The root key signs this. So the future fails with an {@link IllegalStateException} unless
   * this process has the role store and {@code root.key} is in its data directory.
   */
  public Future<Void> admit(Address user) {
    Objects.requireNonNull(user, "user");
    if (closers.isClosing()) {
      return Future.failedFuture(new IllegalStateException("the node is closed"));
    }
    // The caller's handlers must run on its own context, not on the node's.
    return Future.fromCompletionStage(
        parts.store().admit(user).toCompletionStage(), vertx.getOrCreateContext());
  }

  /**
   * The one-time code: the first user who enters it on the operator's page becomes the operator.
   * Null if there already is an operator, at a private node, and in a process without the store.
   */
  public @Nullable String operatorCode() {
    return parts.http().operatorCode();
  }

  /** Where the servers of the extensions listen, by the name of the role; empty after closing. */
  @Internal
  public Map<String, Extension.Listener> listeners() {
    return closers.isClosing() ? Map.of() : parts.extensions().listeners();
  }

  /** The addresses for peers, such as {@code /ip4/…/tcp/…/p2p/…}; empty without that role. */
  public List<String> peerAddresses() {
    return parts.p2p().reachable().stream().map(Multiaddr::toString).toList();
  }

  /**
   * Stops the servers, waits for the writer and closes the database. The Vert.x stays open. A
   * second call waits for the first. With {@code http.drain_seconds}, the node first serves for
   * that long while it is not ready.
   */
  public Future<Void> close() {
    if (isCloseRequested.getAndSet(true)) {
      return closed.future();
    }
    Future<Void> drained = closers.isClosing() ? Future.succeededFuture() : parts.http().drain();
    drained
        .eventually(closers::close)
        .eventually(() -> vertx.undeploy(deployment).otherwiseEmpty())
        .onComplete(closed);
    return closed.future();
  }
}
