package dev.parley.base.netty;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.spi.tracing.SpanKind;
import io.vertx.core.spi.tracing.TagExtractor;
import io.vertx.core.spi.tracing.VertxTracer;
import io.vertx.core.tracing.TracingPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The span of an HTTP request in the application's tracer, which the public API of Vert.x does not
/// expose. The span that Vert.x would make is named only by the method, and records the URL, which
/// contains user addresses. This one has the route template instead.
public final class RequestSpan {

  private static final TagExtractor<List<Tag>> TAGS = new ListedTags();

  private final ContextInternal context;
  private final VertxTracer<Object, ?> tracer;
  private final Object span;

  private RequestSpan(ContextInternal context, VertxTracer<Object, ?> tracer, Object span) {
    this.context = context;
    this.tracer = tracer;
    this.span = span;
  }

  /// Whether the application has configured a tracer.
  public static boolean isEnabled(Vertx vertx) {
    return ((VertxInternal) vertx).tracer() != null;
  }

  /// Starts a span, which is the parent of the event bus messages that are sent in its context.
  ///
  /// @param route the route template; null if no route matches the request
  /// @param isMounted whether the server is the application's, which has begun the trace or not
  /// @return null if the request is not traced
  public static @Nullable RequestSpan start(
      HttpServerRequest request, @Nullable String route, boolean isMounted) {
    ContextInternal context = ((HttpServerRequestInternal) request).context();
    @SuppressWarnings("unchecked") // Vert.x returns the raw type.
    VertxTracer<Object, ?> tracer = context.tracer();
    if (tracer == null) {
      return null;
    }
    String method = request.method().name();
    Object span =
        tracer.receiveRequest(
            context,
            SpanKind.RPC,
            isMounted ? TracingPolicy.PROPAGATE : TracingPolicy.ALWAYS,
            route == null
                ? List.of()
                : List.of(new Tag("http.request.method", method), new Tag("http.route", route)),
            route == null ? "HTTP" : method + " " + route,
            isMounted ? List.of() : request.headers(),
            TAGS);
    return span == null ? null : new RequestSpan(context, tracer, span);
  }

  /// Runs a step in the span's context, even if another request has completed what it waited for.
  public void run(Runnable step) {
    context.dispatch(step);
  }

  /// Ends the span of a request that got a response.
  public void end(int status) {
    end(List.of(new Tag("http.response.status_code", Integer.toString(status))));
  }

  /// Ends the span of a request that got no response.
  public void abandon() {
    end(List.of());
  }

  private void end(List<Tag> tags) {
    tracer.sendResponse(context, tags, span, null, TAGS);
  }

  private record Tag(String name, String value) {}

  private static final class ListedTags implements TagExtractor<List<Tag>> {
    @Override
    public int len(List<Tag> tags) {
      return tags.size();
    }

    @Override
    public String name(List<Tag> tags, int index) {
      return tags.get(index).name;
    }

    @Override
    public String value(List<Tag> tags, int index) {
      return tags.get(index).value;
    }
  }
}
