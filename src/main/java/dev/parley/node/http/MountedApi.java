package dev.parley.node.http;

import dev.parley.base.netty.NettyContext;
import dev.parley.node.http.events.EventStreams;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.EndpointRouter;
import dev.parley.node.http.server.RequestPipeline;
import dev.parley.node.http.server.RoutedRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Serves the API on the servers of an application. The parts of the API are not thread-safe, so
/// each Vert.x context gets its own with its first request, and keeps them until its verticle is
/// undeployed or the node is closed.
final class MountedApi {

  private final Vertx vertx;
  private final ApiFactory factory;
  private final Map<Context, Instance> instances = new ConcurrentHashMap<>();
  private volatile boolean closed;

  MountedApi(Vertx vertx, ApiFactory factory) {
    this.vertx = vertx;
    this.factory = factory;
  }

  Router router() {
    return EndpointRouter.forApplication(vertx, this::handle);
  }

  /// Ends the event streams, and rejects further requests.
  Future<Void> close() {
    closed = true;
    return Future.join(instances.values().stream().map(Instance::close).toList()).mapEmpty();
  }

  private void handle(RoutedRequest routed) {
    HttpServerRequest request = routed.request();
    NettyContext context = NettyContext.of(request);
    if (context.inThread()) {
      context.dispatch(() -> serve(context, routed));
      return;
    }
    // A handler of the application has called next() in another thread.
    if (!request.isEnded()) {
      request.pause();
    }
    context.runOnContext(_ -> serve(context, routed));
  }

  private void serve(NettyContext context, RoutedRequest routed) {
    HttpServerRequest request = routed.request();
    if (!request.isEnded()) {
      // Resume the request, which the application may have paused. Its body arrives in a later
      // event loop turn.
      request.resume();
    }
    if (!closed) {
      Instance instance = instances.computeIfAbsent(context.context(), _ -> new Instance(context));
      if (!closed) {
        instance.pipeline.handle(routed);
        return;
      }
      // The node was closed meanwhile, and may have missed the new instance.
      instance.close();
    }
    refuse(request.response());
  }

  private static void refuse(HttpServerResponse response) {
    HttpError error = HttpError.because(ErrorCode.UNAVAILABLE, "the node has stopped");
    response
        .setStatusCode(error.code().status())
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/problem+json")
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .end(error.toJson().toString());
  }

  /// The API of one context. Create it on that context.
  private final class Instance {

    private final NettyContext context;
    private final EventStreams streams = factory.streams();
    private final RequestPipeline pipeline = factory.mountedApi(streams);
    private final Promise<Void> stopped = Promise.promise();

    Instance(NettyContext context) {
      this.context = context;
      streams.start();
      context.closeWithContext(this::close, stopped.future());
    }

    Future<Void> close() {
      context.runOnContext(_ -> {
        if (instances.remove(context.context(), this)) {
          streams.stop();
          stopped.complete();
        }
      });
      return stopped.future();
    }
  }
}
