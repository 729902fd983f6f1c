package dev.parley.libp2p.net;

import dev.parley.base.netty.NettyContext;
import dev.parley.libp2p.Loop;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/// An event loop of Vert.x as the loop of a host. All events are dispatched on one context, so
/// [Vertx#currentContext()] is correct inside of handlers.
public final class VertxLoop implements Loop {

  private final NettyContext context;
  private final Random random = new SecureRandom();

  private VertxLoop(NettyContext context) {
    this.context = context;
  }

  /// The loop of the calling event-loop verticle, or a new one.
  public static VertxLoop of(Vertx vertx) {
    return new VertxLoop(NettyContext.ofVerticleOrNew(vertx));
  }

  public NettyContext context() {
    return context;
  }

  @Override
  public void execute(Runnable task) {
    context.runOnContext(_ -> task.run());
  }

  @Override
  public boolean isHere() {
    return context.eventLoop().inEventLoop();
  }

  @Override
  public Timer schedule(long delayMillis, Runnable task) {
    ScheduledFuture<?> due =
        context
            .eventLoop()
            .schedule(() -> context.dispatch(task), delayMillis, TimeUnit.MILLISECONDS);
    return () -> due.cancel(false);
  }

  @Override
  public long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public long wallClock() {
    return System.currentTimeMillis();
  }

  @Override
  public Random random() {
    return random;
  }
}
