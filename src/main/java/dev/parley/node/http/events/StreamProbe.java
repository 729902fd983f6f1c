package dev.parley.node.http.events;

import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.HttpExchange;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;

/// An event stream without events, which reveals a proxy that buffers: its first line then arrives
/// only when it ends. It needs no signature, because whoever tests a URL cannot trust it yet.
/// Confined to one event loop.
public final class StreamProbe {

  private static final long DURATION_MS = 10_000;
  private static final int MAX_OPEN = 8;

  private final Vertx vertx;
  private int open;

  public StreamProbe(Vertx vertx) {
    this.vertx = vertx;
  }

  public void addTo(Handlers handlers) {
    handlers.anonymous().put(Endpoint.STREAM_PROBE, this::open);
  }

  private void open(HttpCall call) {
    if (open >= MAX_OPEN) {
      // Not OVERLOADED, with which any stranger could raise a warning.
      throw HttpError.tooManyStreams("for probes");
    }
    ServerSentEvents.putHeaders(call.response());
    if (HttpMethod.HEAD.equals(call.request().method())) {
      call.end(200, null);
      return;
    }
    HttpExchange exchange = call.exchange();
    open++;
    long timer = vertx.setTimer(DURATION_MS, _ -> exchange.endStream(Buffer.buffer()));
    exchange.onClose(() -> {
      open--;
      vertx.cancelTimer(timer);
    });
    exchange.memory().release();
    exchange.begin(200);
    call.response().write(": probe\n\n");
  }
}
