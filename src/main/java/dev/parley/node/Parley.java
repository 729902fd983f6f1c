package dev.parley.node;

import dev.parley.base.Stable;
import dev.parley.crypto.JoinLink;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.Release;
import dev.parley.node.startup.Closers;
import dev.parley.node.startup.NodeParts;
import dev.parley.node.startup.NodeVerticle;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.SignedMessage;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import io.vertx.ext.web.Router;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A running node inside a Vert.x. Several nodes can run in the same one.
@Stable
public final class Parley {

  private final Vertx vertx;
  private final NodeParts parts;
  private final Closers closers;
  private final String deployment;
  private final AtomicBoolean isCloseRequested = new AtomicBoolean();

  /// Completes when the node has closed. The promise has no Vert.x context, so its handlers still
  /// run after Vert.x is closed.
  private final Promise<Void> closed = Promise.promise();

  private Parley(Vertx vertx, NodeParts parts, Closers closers, String deployment) {
    this.vertx = vertx;
    this.parts = parts;
    this.closers = closers;
    this.deployment = deployment;
  }

  /// Starts a node. The future succeeds when all ports are open. It fails with a message for the
  /// operator, and then everything is closed again.
  ///
  /// A node that is started from a verticle is that verticle's child, so Vert.x stops it before it
  /// calls the verticle's `stop()`. Each node stops with its Vert.x.
  public static Future<Parley> create(Vertx vertx, ParleyOptions options) {

    BusCodec.registerAll(vertx.eventBus());
    NodeParts parts = NodeParts.of(vertx, (NodeOptions) options);
    Closers closers = new Closers();
    return vertx
        .deployVerticle(new NodeVerticle(parts.inStartOrder(), closers))
        .map(deployment -> new Parley(vertx, parts, closers, deployment))
        .recover(failure -> Future.failedFuture(stable(failure)));
  }

  /// Converts the internal StoreException, which applications cannot catch, to a public exception.
  private static Throwable stable(Throwable failure) {
    return failure instanceof StoreException
        ? new CannotStartException(
            CannotStartException.Reason.STORAGE,
            Objects.requireNonNull(failure.getMessage()),
            failure)
        : failure;
  }

  NodeParts parts() {
    return parts;
  }

  /// Returns the version of Parley, such as `1.0.0`.
  public static String version() {
    return Release.CURRENT.version();
  }

  /// Returns the libp2p peer id of this node, which clients sign their requests for.
  public NodeId peerId() {
    return parts.key().node().id();
  }

  /// Returns the messages that the node commits from this call on, from its clients and its peers,
  /// in the order of their arrival. The handlers run on the caller's context.
  ///
  /// The stream emits a group's message only if its author may write there: as a member of a group
  /// or as an admin of a channel, now or at the message's timestamp. A message that arrives before
  /// the op that adds its author is emitted once that op is there, possibly twice or out of order,
  /// so deduplicate by [SignedMessage#key]. Check the author yourself before you act on a message,
  /// because these cases remain:
  ///
  /// - Anybody can write a dialog message.
  /// - A late removal cannot recall a message that was already emitted. A removal counts once this
  ///   node has applied it, which takes seconds if it has to resolve a large group again.
  /// - With a modified node, a former member can backdate a message into their membership.
  ///
  /// The stream reads from the database on demand, so it may be paused without a buffer. It skips
  /// messages that were deleted meanwhile, and fails with [MissedMessagesException] if it falls
  /// more than a million records behind. [#close] gives it five seconds to deliver the rest, and
  /// then ends it, or fails it in the same way; `handler(null)` closes it earlier.
  ///
  /// @throws IllegalStateException if the node is closed
  public ReadStream<SignedMessage> committed() {
    requireOpen();
    return parts.streams().fromNow();
  }

  /// Returns the messages that the node has committed after a cursor, and then the new ones. Store
  /// each item's cursor after you have processed its message, and pass the last one after a
  /// restart: you then get every message at least once, unless the node has deleted it meanwhile.
  ///
  /// The stream has the same backpressure and the same rule for group messages as [#committed()]. A
  /// message that waits for its op is emitted after a restart too. The stream ends when the node
  /// closes. It fails with [MissedMessagesException] if the node cannot continue the cursor, and
  /// with the exception of a handler that throws, so that no later cursor skips that message.
  ///
  /// @param after a [MessageWithCursor#cursor], or a cursor of `parley export --follow`; null to
  ///   start at the oldest of the last million records
  /// @throws IllegalStateException if the node is closed
  public ReadStream<MessageWithCursor> committed(@Nullable String after) {
    requireOpen();
    return parts.streams().after(after);
  }

  private void requireOpen() {
    if (closers.isClosing()) {
      throw new IllegalStateException("the node is closed");
    }
  }

  /// A new router with the node's API and pages, to mount on the application's own server:
  ///
  /// ```
  /// router.route("/chat/*").subRouter(node.router());
  /// ```
  ///
  /// It answers every path below the prefix, and clients sign the path without the prefix. Any
  /// number of verticles may call this method, or share one router. After [#close] the router
  /// answers 503.
  ///
  /// @throws IllegalStateException if the node lacks the role `http`
  public Router router() {
    return parts.http().router();
  }

  /// Returns the node's own HTTP port; -1 if it has none, and after closing.
  public int httpPort() {
    return closers.isClosing() ? -1 : parts.http().port();
  }

  /// Returns the node's HTTPS port; -1 if it has no domain, and after closing.
  public int httpsPort() {
    return closers.isClosing() ? -1 : parts.http().httpsPort();
  }

  /// Succeeds when the HTTPS port has its first certificate; at once if there is no such port.
  /// Until then nobody can open the node's links. The node keeps trying, so the future never fails.
  public Future<Void> certified() {
    return httpsPort() < 0 ? Future.succeededFuture() : parts.http().certified();
  }

  /// Returns the access mode: local, private or open.
  public Access access() {
    return parts.store().membership().access();
  }

  /// Returns the id of the node's private network; null unless the node is private.
  public @Nullable Hash networkId() {
    return parts.store().membership().network();
  }

  /// Returns the invite link for the first admin and operator of the private network that this node
  /// has created. Each start replaces the link. It is absent once one has been used, and at other
  /// nodes.
  public @Nullable JoinLink firstLink() {
    return parts.store().firstLink();
  }

  /// Adds a user to the node's private network without an invite link, even one who was removed.
  /// The call is idempotent, and has no effect at a node that is not private.
  ///
  /// The op is signed with the root key, so the future fails with an [IllegalStateException] unless
  /// this process has the role `store` and `root.key` is in its data directory.
  public Future<Void> admit(Address user) {
    Objects.requireNonNull(user, "user");
    return changeRoster(() -> parts.store().admit(user));
  }

  /// Removes a user from the node's private network, also under a key that has replaced the given
  /// one. What the user has written stays, and so do the people and nodes that she has added as an
  /// admin. The invite links that she joined by or that replace her key are revoked, unless they
  /// need approval. The call is idempotent.
  ///
  /// The future fails with an [IllegalStateException] as that of [#admit] does, and at a node that
  /// is not private; with an [IllegalArgumentException] for the address of a node or of the root
  /// key; and with a [dev.parley.client.RefusedException] whose reason is `NOT_FOUND` if this node
  /// knows of no admission of the user.
  public Future<Void> remove(Address user) {
    Objects.requireNonNull(user, "user");
    return changeRoster(() -> parts.store().remove(user));
  }

  /// Creates a link by which one more node can join the private network within a day. Give its URL
  /// to that node as the setting `join`. Whoever has the link can replicate all records.
  ///
  /// The future fails with an [IllegalStateException] as that of [#admit] does, and at a node that
  /// is not private.
  public Future<JoinLink> inviteNode() {
    return changeRoster(parts.store()::inviteNode);
  }

  private <T> Future<T> changeRoster(Supplier<Future<T>> change) {
    if (closers.isClosing()) {
      return Future.failedFuture(new IllegalStateException("the node is closed"));
    }
    // The caller's handlers must run on its own context, not on the node's.
    return Future.fromCompletionStage(change.get().toCompletionStage(), vertx.getOrCreateContext());
  }

  /// Returns the one-time code: the first user who enters it on the operator's page becomes the
  /// operator. Null if there already is an operator, at a private node, and in a process without
  /// the store.
  public @Nullable String operatorCode() {
    return parts.http().operatorCode();
  }

  /// Returns the URL of each optional server by its role, such as `demos-signaling`; empty after
  /// closing.
  public Map<String, URI> listeners() {
    Map<String, URI> urls = new LinkedHashMap<>();
    if (!closers.isClosing()) {
      parts.extensions().listeners().forEach((role, at) -> urls.put(role, URI.create(at.url())));
    }
    return urls;
  }

  /// Returns the addresses for peers, such as `/ip4/…/tcp/…/p2p/…`; empty without that role.
  public List<String> peerAddresses() {
    return parts.p2p().reachable().stream().map(Multiaddr::toString).toList();
  }

  /// Shuts down gracefully: stops the servers, drains the writer and closes the database. Vert.x
  /// stays open, and a second call waits for the first. With `http.drain_seconds`, the node first
  /// fails its readiness probe for that long while it keeps serving.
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
