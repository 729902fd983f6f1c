package dev.parley.node.bus;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;

/// How long a request on behalf of a client waits for the store.
public final class StoreTimeout {

  /// The timeout within one process. It is below the default HTTP idle timeout, so that the client
  /// still gets the error.
  private static final long LOCAL_MS = 20_000;

  /// The timeout in a cluster, where the store's process can die without failing pending requests.
  private static final long CLUSTER_MS = 5_000;

  private StoreTimeout() {}

  public static DeliveryOptions of(Vertx vertx) {
    return new DeliveryOptions().setSendTimeout(vertx.isClustered() ? CLUSTER_MS : LOCAL_MS);
  }
}
