package dev.parley.node.store;

import dev.parley.node.store.write.WriterVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;

/// The writers of all nodes in a Vert.x, for tests that cannot wait for an hourly task.
public final class Writers {

  private Writers() {}

  public static Future<?> expireNow(Vertx vertx) {
    return Future.all(
        ((VertxInternal) vertx)
            .deploymentManager().deployments().stream()
                .flatMap(deployed -> deployed.deployment().instances().stream())
                .filter(WriterVerticle.class::isInstance)
                .map(writer -> ((WriterVerticle) writer).expireNow())
                .toList());
  }
}
