package dev.parley.client.http;

import dev.parley.base.LateInit;
import dev.parley.base.async.AsyncLoop;
import dev.parley.client.ApiException;
import dev.parley.client.UnreachableException;
import io.vertx.core.Future;
import java.net.URI;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Sends one request until it succeeds or no immediate remedy is left. After a failure, the loop
/// corrects the request, repeats it at the same URL, or fails over to the next node, in this order.
/// It never waits: [Retries] adds the backoff around it.
///
/// Attempts run one after the other, so the state needs no lock.
final class RequestLoop<T> {

  /// The maximum number of attempts at one URL, not counting the corrected ones.
  static final int IMMEDIATE_ATTEMPTS = 3;

  /// A request that can be sent to any node.
  ///
  /// @param prepare runs once per node, before the first attempt; only a failover follows its
  ///   failure
  /// @param send makes one attempt
  /// @param tryCorrect removes the cause of a node's refusal, and returns whether it could
  record Request<T>(
      Function<URI, Future<?>> prepare,
      Function<URI, Future<T>> send,
      BiPredicate<URI, ApiException> tryCorrect) {

    /// Returns a request that needs no preparation and cannot be corrected.
    static <T> Request<T> of(Function<URI, Future<T>> send) {
      return new Request<>(_ -> Future.succeededFuture(), send, (_, _) -> false);
    }

    /// Appends a step to each attempt, so that the step's failure can cause a failover too.
    <U> Request<U> compose(BiFunction<URI, T, Future<U>> step) {
      return new Request<>(
          prepare, node -> send.apply(node).compose(value -> step.apply(node, value)), tryCorrect);
    }
  }

  private final NodeList nodes;
  private final Request<T> request;
  private final boolean mayFailOver;

  private URI node;
  private int nodesTried = 1;

  /// The number of the current attempt at the node; 0 until the request is prepared for it.
  private int attempt;

  /// Whether the current attempt has used its one correction.
  private boolean isCorrected;

  @LateInit private Future<T> response;

  private RequestLoop(NodeList nodes, URI node, Request<T> request, boolean mayFailOver) {
    this.nodes = nodes;
    this.node = node;
    this.request = request;
    this.mayFailOver = mayFailOver;
  }

  /// Tries the nodes in turn, beginning with the current one.
  static <T> Future<T> atAnyNode(NodeList nodes, Request<T> request) {
    return new RequestLoop<>(nodes, nodes.current(), request, true).run();
  }

  /// Tries one node, without failover.
  static <T> Future<T> atNode(NodeList nodes, URI node, Request<T> request) {
    return new RequestLoop<>(nodes, node, request, false).run();
  }

  private Future<T> run() {
    return AsyncLoop.repeat(
            () -> {
              response = send();
              return response.map(false).recover(failure -> prepareRetry(failure).map(true));
            })
        .map(_ -> response.result());
  }

  private Future<T> send() {
    if (attempt > 0) {
      return request.send().apply(node);
    }
    return request
        .prepare()
        .apply(node)
        .compose(_ -> {
          attempt = 1;
          return request.send().apply(node);
        });
  }

  /// Sets up the next attempt, or fails with the given failure if there is none.
  private Future<Void> prepareRetry(Throwable failure) {
    boolean wasSent = attempt > 0;
    if (wasSent && !isCorrected && failure instanceof ApiException refusal) {
      isCorrected = request.tryCorrect().test(node, refusal);
      if (isCorrected) {
        return Future.succeededFuture();
      }
    }
    isCorrected = false;
    if (wasSent && attempt < IMMEDIATE_ATTEMPTS && maySucceedAtSameUrl(failure)) {
      attempt++;
      return Future.succeededFuture();
    }
    if (mayFailOver && Attempts.isFaultOfNode(failure)) {
      return nodes.loaded().compose(_ -> failOver(failure));
    }
    return Future.failedFuture(failure);
  }

  /// Whether the connection was lost, since a node may close an idle one at any time, or the URL
  /// may be a load balancer with other nodes behind it. A timeout does not qualify, since it has
  /// used up the time.
  private boolean maySucceedAtSameUrl(Throwable failure) {
    return switch (failure) {
      case ApiException refusal ->
          nodes.mayHaveSiblings(node) && Attempts.maySucceedAtSibling(refusal);
      case UnreachableException unreachable -> Attempts.isConnectionLost(unreachable);
      default -> false;
    };
  }

  private Future<Void> failOver(Throwable failure) {
    if (nodesTried >= nodes.all().size()) {
      nodes.returnToGiven();
      return Future.failedFuture(failure);
    }
    node = nodes.leave(node);
    nodesTried++;
    attempt = 0;
    return Future.succeededFuture();
  }
}
