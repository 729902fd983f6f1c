package dev.parley.node.replication.sync;

import dev.parley.libp2p.Loop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;

/**
 * Compares this node with its peers as long as it is deployed. Reads and writes of records go over
 * the event bus to the store; the sessions run on the loop of the libp2p host.
 */
public final class SyncVerticle extends VerticleBase {

  private final Sync sync;
  private final Loop loop;

  public SyncVerticle(Sync sync, Loop loop) {
    this.sync = sync;
    this.loop = loop;
  }

  @Override
  public Future<?> start() {
    return onLoop(sync::start);
  }

  @Override
  public Future<?> stop() {
    return onLoop(sync::close);
  }

  private Future<Void> onLoop(Runnable task) {
    Promise<Void> done = Promise.promise();
    loop.execute(
        () -> {
          task.run();
          done.complete();
        });
    return done.future();
  }
}
