package dev.parley.client.http;

import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClosedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks the failed attempts of a request, to know whether a node may have stored its record.
final class Attempts {

  /// Errors that leave open whether a record was stored. An error of a proxy has no code.
  private static final Set<String> INCONCLUSIVE = Set.of("", "store_timeout");

  /// Errors of a node that is joining or leaving its network.
  private static final Set<String> OF_ONE_NODE =
      Set.of("unavailable", "not_ready", "node_removed", "wrong_node");

  /// The nodes that may have stored the record.
  private final Set<URI> unconfirmed = ConcurrentHashMap.newKeySet();

  /// The node that rejected the last attempt's timestamp as stale.
  private volatile @Nullable URI stale;

  /// Whether the failure is specific to this node, so that another node may succeed.
  static boolean isFaultOfNode(Throwable failure) {
    return failure instanceof UnreachableException
        || failure instanceof UntrustedResponseException
        || failure instanceof ApiException refusal
            && (refusal.status() >= 500 || refusal.code().equals("wrong_node"));
  }

  /// Whether an immediate retry through a load balancer may succeed, because the node has failed or
  /// is shutting down.
  static boolean maySucceedAtSibling(ApiException refusal) {
    return refusal.code().isEmpty()
        ? refusal.status() >= 502 && refusal.status() <= 504
        : OF_ONE_NODE.contains(refusal.code());
  }

  void failed(URI node, Throwable failure) {
    if (failure instanceof ClosedException) {
      return;
    }
    boolean answered =
        failure instanceof ApiException refusal && !INCONCLUSIVE.contains(refusal.code());
    boolean sent = !(failure instanceof UnreachableException absent) || wasConnected(absent);
    if (sent && !answered) {
      unconfirmed.add(node);
    } else if (failure instanceof ApiException refusal && isVerdictOnOps(refusal)) {
      unconfirmed.remove(node);
    }
    boolean isStale =
        failure instanceof ApiException refusal && refusal.code().equals("stale_timestamp");
    stale = isStale ? node : null;
  }

  /// Whether a node has refused the ops themselves, rather than the request that carries them. A
  /// node reports success for an op that it has already applied, so such a refusal also answers the
  /// earlier attempts at that node.
  private static boolean isVerdictOnOps(ApiException refusal) {
    return refusal.status() < 500 && refusal.problem().containsKey("results")
        || refusal.code().equals("invitation_ended");
  }

  /// Whether it is safe to sign the record with a new timestamp: the old one was rejected as stale,
  /// and no node can have stored it. A node never rejects the timestamp of a record that it has.
  boolean mayRenew() {
    return stale != null && unconfirmed.stream().allMatch(stale::equals);
  }

  /// Forgets the attempts so far, before the record is signed with a new timestamp.
  void reset() {
    unconfirmed.clear();
    stale = null;
  }

  /// Fails with [UnconfirmedException] if the record may be stored.
  <T> Future<T> fail(Supplier<Hash> id, LongSupplier ts, Throwable failure) {
    return Future.failedFuture(
        unconfirmed.isEmpty()
            ? failure
            : new UnconfirmedException(id.get(), ts.getAsLong(), failure));
  }

  /// Whether a connection was established, so that the node may have received the request.
  private static boolean wasConnected(UnreachableException failure) {
    return !(failure.getCause() instanceof ConnectException
        || failure.getCause() instanceof UnknownHostException);
  }

  /// Whether an established connection has ended before the response did.
  static boolean isConnectionLost(UnreachableException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return wasConnected(failure)
        && !(cause instanceof SocketTimeoutException)
        && (cause instanceof HttpClosedException || cause instanceof IOException);
  }
}
