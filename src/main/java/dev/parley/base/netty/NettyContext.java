package dev.parley.base.netty;

import io.netty.channel.EventLoop;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Wraps a Vert.x context, and exposes the internals that Netty code needs to run on its event
/// loop. The public API of Vert.x has neither the loop, nor the transport, nor the name resolver.
public final class NettyContext {

  private final ContextInternal context;

  private NettyContext(ContextInternal context) {
    this.context = context;
  }

  public static NettyContext of(Context context) {
    return new NettyContext((ContextInternal) context);
  }

  /// The context of the calling event-loop verticle, or a new event-loop context.
  public static NettyContext ofVerticleOrNew(Vertx vertx) {
    VertxInternal owner = (VertxInternal) vertx;
    ContextInternal current = owner.getContext();
    if (current != null && current.isDeployment() && current.isEventLoopContext()) {
      return new NettyContext(current.unwrap());
    }
    return new NettyContext(owner.createEventLoopContext());
  }

  /// The context of the server that received a request. All requests of a server share one context.
  public static NettyContext of(HttpServerRequest request) {
    return new NettyContext(((HttpServerRequestInternal) request).context().unwrap());
  }

  public Context context() {
    return context;
  }

  /// Whether the caller runs in the thread of this context, and not in a blocking task.
  public boolean inThread() {
    return context.inThread();
  }

  public EventLoop eventLoop() {
    return context.nettyEventLoop();
  }

  public boolean isCurrent() {
    return Vertx.currentContext() == context;
  }

  /// A promise whose handlers run on this context, which reports their exceptions. Vert.x discards
  /// those of a plain [Promise#promise()].
  public <T> Promise<T> promise() {
    return context.promise();
  }

  /// Runs a task in a later turn of the event loop.
  public void runOnContext(Handler<Void> task) {
    context.runOnContext(task);
  }

  /// Runs a task on the event loop: at once if the caller is on it.
  public void execute(Runnable task) {
    context.execute(task);
  }

  /// Runs a task in the calling thread as the current context, and reports its exception.
  public void dispatch(Runnable task) {
    context.dispatch(task);
  }

  /// Calls a handler in the calling thread as the current context, and reports its exception.
  public <T> void dispatch(@Nullable T event, Handler<T> handler) {
    context.dispatch(event, handler);
  }

  /// Passes a failure to the context's exception handler, which logs it by default.
  public void reportException(Throwable failure) {
    context.reportException(failure);
  }

  /// Runs a blocking task on a worker, in parallel with others.
  public <T> Future<T> executeBlocking(Callable<T> task) {
    return context.executeBlocking(task, false);
  }

  public Future<List<InetSocketAddress>> resolveAll(String name) {
    Promise<List<InetSocketAddress>> promise = Promise.promise();
    context
        .owner()
        .nameResolver()
        .resolveAll(eventLoop(), name)
        .addListener((io.netty.util.concurrent.Future<List<InetSocketAddress>> answer) ->
            execute(() -> promise.complete(answer.getNow(), answer.cause())));
    return promise.future();
  }

  /// Returns the channel factory that matches the event loop: NIO, or a native transport.
  public Transport transport() {
    return context.owner().transport();
  }

  public boolean usesEpoll() {
    return transport() instanceof EpollTransport;
  }

  public boolean usesNio() {
    return transport() instanceof NioTransport;
  }

  /// Closes a resource when the context's verticle is undeployed, or its Vert.x is closed.
  ///
  /// @param closed completes when the resource is closed, for whatever reason
  public void closeWithContext(Supplier<Future<Void>> close, Future<?> closed) {
    CloseFuture owner = context.closeFuture();
    Closeable hook = done -> runOnContext(_ -> close.get().onComplete(done));
    owner.add(hook);
    closed.onComplete(_ -> owner.remove(hook));
  }
}
