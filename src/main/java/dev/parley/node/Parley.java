package dev.parley.node;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.bus.Addresses;
import dev.parley.bus.BusCodec;
import dev.parley.crypto.JoinLink;
import dev.parley.http.pages.Resources;
import dev.parley.libp2p.Multiaddr;
import dev.parley.protocol.Access;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Map;

/** A running node inside a Vert.x. Several nodes can run in the same one. */
@Stable
public final class Parley {

  private static final String VERSION = Resources.text("/version.txt").strip();

  private final Vertx vertx;
  private final NodeVerticle node;
  private final String deployment;

  private Parley(Vertx vertx, NodeVerticle node, String deployment) {
    this.vertx = vertx;
    this.node = node;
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
    return NodeLibraries.check(options).compose(present -> deploy(vertx, options));
  }

  private static Future<Parley> deploy(Vertx vertx, ParleyOptions options) {
    BusCodec.registerAll(vertx.eventBus());
    NodeVerticle node = new NodeVerticle(options);
    return vertx.deployVerticle(node).map(deployment -> new Parley(vertx, node, deployment));
  }

  /** The version of Parley. It isn't read from the manifest, which may be another program's. */
  public static String version() {
    return VERSION;
  }

  /** The id of this node, which clients sign for. */
  public NodeId peerId() {
    return node.peerId();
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
    return node.router();
  }

  /** The node's own HTTP port; -1 if it has none, and after closing. */
  public int httpPort() {
    return node.httpPort();
  }

  /** The node's HTTPS port; -1 if it has no domain, and after closing. */
  public int httpsPort() {
    return node.httpsPort();
  }

  /**
   * Succeeds when the HTTPS port has its first certificate; at once if there is no such port. Until
   * then nobody can open the node's links. The node keeps trying, so the future never fails.
   */
  public Future<Void> certified() {
    return node.certified();
  }

  /** Who may use the node. */
  public Access access() {
    return node.membership().access();
  }

  /** The id of the node's private network; null unless the node is private. */
  public Hash networkId() {
    return node.membership().network();
  }

  /**
   * The link that makes the first admin of the private network that this node has founded. Whoever
   * joins by it also becomes the operator. Each start makes a new one and revokes the last. Null
   * once one has been used, and at every other node.
   */
  public JoinLink firstLink() {
    return node.firstLink();
  }

  /**
   * The one-time code: the first user who enters it on the operator's page becomes the operator.
   * Null if there already is an operator, at a private node, and in a process without the store.
   */
  public String operatorCode() {
    return node.operatorCode();
  }

  /** Where the servers of the extensions listen, by the name of the role; empty after closing. */
  @Internal
  public Map<String, Extension.Listener> listeners() {
    return node.listeners();
  }

  /** The addresses for peers, such as {@code /ip4/…/tcp/…/p2p/…}; empty without that role. */
  public List<String> peerAddresses() {
    return node.reachable().stream().map(Multiaddr::toString).toList();
  }

  /**
   * Stops the servers, waits for the writer and closes the database. The Vert.x stays open. A
   * second call waits for the first. With {@code http.drain_seconds}, the node first serves for
   * that long while it is not ready.
   */
  public Future<Void> close() {
    // This future has no context, so what is chained to it goes on when the Vert.x is closed.
    Promise<Void> closed = Promise.promise();
    node.drain()
        .eventually(node::shutDown)
        .eventually(() -> vertx.undeploy(deployment).otherwiseEmpty())
        .onComplete(closed);
    return closed.future();
  }
}
