package dev.parley.rxjava3;

import static dev.parley.rxjava3.Adapters.completable;
import static dev.parley.rxjava3.Adapters.flowable;
import static dev.parley.rxjava3.Adapters.single;

import dev.parley.base.Stable;
import dev.parley.crypto.JoinLink;
import dev.parley.node.MessageWithCursor;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.SignedMessage;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.reactivex.rxjava3.core.SingleEmitter;
import io.vertx.rxjava3.core.Vertx;
import io.vertx.rxjava3.ext.web.Router;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// [dev.parley.node.Parley] for RxJava 3: a running node.
@Stable
public final class Parley {

  private final dev.parley.node.Parley delegate;

  private Parley(dev.parley.node.Parley delegate) {

    this.delegate = delegate;
  }

  /// Wraps a running node, such as that of a `ParleyVerticle`.
  public static Parley newInstance(dev.parley.node.Parley delegate) {
    return new Parley(delegate);
  }

  /// Starts a node. If the subscription is disposed during the start, the node is closed again.
  public static Single<Parley> create(Vertx vertx, ParleyOptions options) {
    return Single.create(emitter ->
        dev.parley.node.Parley.create(vertx.getDelegate(), options)
            .onSuccess(node -> emitOrClose(new Parley(node), emitter))
            .onFailure(emitter::tryOnError));
  }

  private static void emitOrClose(Parley node, SingleEmitter<Parley> emitter) {
    if (emitter.isDisposed()) {
      node.delegate.close();
    } else {
      emitter.onSuccess(node);
    }
  }

  /// Returns the wrapped future-based node.
  public dev.parley.node.Parley getDelegate() {
    return delegate;
  }

  /// Returns the messages that the node commits from the subscription on, with backpressure; see
  /// [dev.parley.node.Parley#committed()].
  public Flowable<SignedMessage> committed() {
    return flowable(delegate::committed);
  }

  /// Returns the messages after a stored cursor, with backpressure; see
  /// [dev.parley.node.Parley#committed(String)]. Each subscription starts at that cursor.
  public Flowable<MessageWithCursor> committed(@Nullable String after) {
    return flowable(() -> delegate.committed(after));
  }

  /// Returns the libp2p peer id of this node.
  public NodeId peerId() {
    return delegate.peerId();
  }

  /// Returns the URL of each optional server by its role.
  public Map<String, URI> listeners() {
    return delegate.listeners();
  }

  /// Returns a new router with the node's API and pages, to mount on the application's own server.
  public Router router() {
    return Router.newInstance(delegate.router());
  }

  /// Returns the node's own HTTP port; -1 if it has none, and after closing.
  public int httpPort() {
    return delegate.httpPort();
  }

  /// Returns the node's HTTPS port; -1 if it has no domain, and after closing.
  public int httpsPort() {
    return delegate.httpsPort();
  }

  /// Completes when the HTTPS port has its first certificate; at once if there is no such port.
  public Completable certified() {
    return completable(delegate::certified);
  }

  /// Returns the access mode: local, private or open.
  public Access access() {
    return delegate.access();
  }

  /// Returns the id of the node's private network; null unless the node is private.
  public @Nullable Hash networkId() {
    return delegate.networkId();
  }

  /// Returns the link that makes the first admin of a new private network; null once one has been
  /// used.
  public @Nullable JoinLink firstLink() {
    return delegate.firstLink();
  }

  /// Makes a user a member of the node's private network, without a link.
  public Completable admit(Address user) {
    return completable(() -> delegate.admit(user));
  }

  /// Removes a user from the node's private network.
  public Completable remove(Address user) {
    return completable(() -> delegate.remove(user));
  }

  /// Creates a link by which one more node can join the private network within a day.
  public Single<JoinLink> inviteNode() {
    return single(delegate::inviteNode);
  }

  /// Returns the one-time code that makes a user the operator; null if there is an operator.
  public @Nullable String operatorCode() {
    return delegate.operatorCode();
  }

  /// Returns the addresses for peers; empty without that role.
  public List<String> peerAddresses() {
    return delegate.peerAddresses();
  }

  /// Stops the servers, waits for the writer and closes the database. The Vert.x stays open.
  public Completable close() {
    return completable(delegate::close);
  }
}
