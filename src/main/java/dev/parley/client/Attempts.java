package dev.parley.client;

import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.function.Supplier;

/**
 * Remembers how the attempts to send a request failed, and so whether a node may have stored it.
 */
final class Attempts {

  private volatile boolean unconfirmed;
  private volatile boolean stale;

  /** Whether another node may do what this one did not. */
  static boolean isFaultOfNode(Throwable failure) {
    return failure instanceof UnreachableException
        || failure instanceof UntrustedAnswerException
        || failure instanceof ApiException refusal && refusal.status() >= 500;
  }

  void failed(Throwable failure) {
    boolean answered = failure instanceof ApiException refusal && !refusal.code().isEmpty();
    boolean sent = !(failure instanceof UnreachableException absent) || absent.isConnected();
    unconfirmed |= sent && !answered;
    stale = failure instanceof ApiException refusal && refusal.code().equals("stale_timestamp");
  }

  /** Whether the record needs another time, and no node can have stored it with the old one. */
  boolean mayRenew() {
    return stale && !unconfirmed;
  }

  /** Fails with {@link UnconfirmedException} if the record may be stored. */
  <T> Future<T> fail(Supplier<Hash> id, Throwable failure) {
    return Future.failedFuture(unconfirmed ? new UnconfirmedException(id.get(), failure) : failure);
  }
}
