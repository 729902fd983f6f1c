package dev.parley.node.store.db;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;

/// Deploys and stops the worker verticles that use a database.
public final class Workers {

  private Workers() {}

  /// Completes when all queued tasks of a verticle's thread have run. If its thread pool were
  /// closed earlier, the next task would fail with an exception.
  public static Future<Void> afterQueuedTasks(Context context) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(_ -> done.complete());
    return done.future();
  }

  /// Options for a worker verticle, whose pool isn't shared with other nodes in one Vert.x.
  public static DeploymentOptions options(String pool, int instances) {
    return new DeploymentOptions()
        .setThreadingModel(ThreadingModel.WORKER)
        .setWorkerPoolName(pool)
        .setWorkerPoolSize(instances)
        .setInstances(instances);
  }
}
