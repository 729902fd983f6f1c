package dev.parley.client;

import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.Set;
import java.util.function.Supplier;

/** Tracks the failed attempts of a request, to know whether a node may have stored its record. */
final class Attempts {

  /** Errors that leave open whether a record was stored. An error of a proxy has no code. */
  private static final Set<String> INCONCLUSIVE = Set.of("", "store_timeout");

  private volatile boolean unconfirmed;
  private volatile boolean stale;

  /** Whether the failure is specific to this node, so that another node may succeed. */
  static boolean isFaultOfNode(Throwable failure) {
    return failure instanceof UnreachableException
        || failure instanceof UntrustedAnswerException
        || failure instanceof ApiException refusal && refusal.status() >= 500;
  }

  void failed(Throwable failure) {
    boolean answered =
        failure instanceof ApiException refusal && !INCONCLUSIVE.contains(refusal.code());
    boolean sent = !(failure instanceof UnreachableException absent) || absent.isConnected();
    unconfirmed |= sent && !answered;
    stale = failure instanceof ApiException refusal && refusal.code().equals("stale_timestamp");
  }

  /** Whether to sign with a new time: the old one was refused, and no node can have stored it. */
  boolean mayRenew() {
    return stale && !unconfirmed;
  }

  /** Fails with {@link UnconfirmedException} if the record may be stored. */
  <T> Future<T> fail(Supplier<Hash> id, Throwable failure) {
    return Future.failedFuture(unconfirmed ? new UnconfirmedException(id.get(), failure) : failure);
  }
}
