package dev.parley.node.startup;

import dev.parley.base.async.AsyncLoop;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;

/// Starts the parts of a node in order, and closes them in reverse, also if one fails to start.
public final class NodeVerticle extends VerticleBase {

  private final List<NodePart> parts;
  private final Closers closers;

  public NodeVerticle(List<NodePart> parts, Closers closers) {
    this.parts = parts;
    this.closers = closers;
  }

  @Override
  public Future<?> start() {
    return AsyncLoop.forEach(parts, part -> part.start(closers))
        .recover(failure -> closers.close().transform(_ -> Future.failedFuture(failure)));
  }

  @Override
  public Future<?> stop() {
    return closers.close();
  }
}
