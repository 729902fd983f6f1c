package dev.parley.node.http.server;

import dev.parley.base.async.Alarm;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.Endpoint.Access;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.Siblings;
import dev.parley.node.pool.Readiness;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.InstantSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The entry point of every HTTP request on one event loop. It applies admission control, and then
/// passes the call to a [Dispatcher].
///
/// The cheapest checks come first, so that a flood is rejected early: routing, the per-IP rate
/// limit, headers, the memory budget, and the body.
public final class RequestPipeline {

  private static final long MEMORY_TICK_MS = 200;

  /// Memory for a page of records: half a MiB, plus one record of the maximum size.
  private static final long LONG_RESPONSE_BYTES = 768 * 1024;

  /// Memory for any other response. Files are shared in memory, and are sent in pieces.
  private static final long SHORT_RESPONSE_BYTES = 128 * 1024;

  /// The memory multiplier for a body, which exists as received chunks, as one array, and as a
  /// record.
  private static final int BODY_COPIES = 3;

  private static final byte[] NO_BODY = new byte[0];

  private final Context context;
  private final Dispatcher dispatcher;
  private final OriginCheck originCheck;
  private final Readiness readiness;
  private final ResponseWriter responses;
  private final HttpMetrics metrics;
  private final MissingStoreLog missingStore = new MissingStoreLog();
  private final BodyReader bodies;
  private final MemoryBudget memory;
  private final Alarm ticks;
  private final RateLimiter perIp;
  private final ClientIp clientIp;
  private final Siblings siblings;
  private final InstantSource clock;
  private final int maxInFlight;
  private final HttpLimits limits;
  private int inFlight;

  /// An upper bound on the buffered bytes of HTTP/2 bodies whose requests wait for memory.
  private long unreadBytes;

  /// @param limits the share of this event loop
  /// @param siblings the nodes for which requests may be signed
  public RequestPipeline(
      Vertx vertx,
      HttpLimits limits,
      Siblings siblings,
      InstantSource clock,
      Cors cors,
      OriginCheck originCheck,
      Readiness readiness,
      RateLimiter perIp,
      ClientIp clientIp,
      HttpMetrics metrics,
      Dispatcher dispatcher) {
    this.context = vertx.getOrCreateContext();
    this.dispatcher = dispatcher;
    this.limits = limits;
    this.originCheck = originCheck;
    this.readiness = readiness;
    this.metrics = metrics;
    this.responses = new ResponseWriter(vertx, cors, limits, clock);
    this.bodies = new BodyReader(vertx, limits);
    this.maxInFlight = limits.inFlight();
    this.memory =
        new MemoryBudget(limits.memoryBytes(), maxInFlight, System::nanoTime, metrics.memory());
    this.ticks = Alarm.of(vertx, this::tick);
    this.perIp = perIp;
    this.clientIp = clientIp;
    this.siblings = siblings;
    this.clock = clock;
  }

  private void tick() {
    if (memory.used() > 0 || memory.waiting() > 0) {
      ticks.within(MEMORY_TICK_MS);
    }
    memory.tick();
  }

  public Set<Endpoint> endpoints() {
    return dispatcher.endpoints();
  }

  public void handle(RoutedRequest routed) {
    HttpServerResponse response = routed.request().response();
    if (response.headWritten() || response.closed()) {
      // While the request was waiting, the application has responded or the client has left.
      return;
    }
    if (response.writeQueueFull()) {
      // The client sends requests without reading the responses.
      pause(routed);
      response.drainHandler(_ -> {
        response.drainHandler(null);
        resume(routed);
        handle(routed);
      });
      return;
    }
    HttpExchange exchange = new HttpExchange(routed, responses, metrics, missingStore);
    exchange.run(() -> admit(exchange, routed));
  }

  /// Rejects a request that the HTTP decoder could not parse, and closes the connection.
  public void refuseInvalid(HttpServerRequest request) {
    request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
    new HttpExchange(request, null, responses, metrics, missingStore)
        .fail(HttpError.because(ErrorCode.ofInvalid(request), "the request cannot be read"));
    request.connection().close();
  }

  private void admit(HttpExchange exchange, RoutedRequest routed) {
    HttpServerRequest request = exchange.request();
    Endpoint endpoint = routed.endpoint();
    originCheck.requireAllowed(request, endpoint);
    if (Cors.isPreflight(request)) {
      Cors.answerPreflight(exchange.response());
      exchange.end(204, null);
      return;
    }
    String notReady = readiness.refusal(request);
    boolean isOperations = endpoint != null && endpoint.isOperations();
    if (notReady != null && !isOperations) {
      throw HttpError.because(ErrorCode.NOT_READY, notReady);
    }
    clientIp.warnOfUntrustedProxy(exchange);
    Object ip = clientIp.of(exchange);
    boolean isSigned =
        endpoint != null
            && (endpoint.isSigned() || endpoint.maySign() && Credentials.areIn(request.headers()));
    if (isSigned || !isOperations) {
      perIp.charge(ip, 1, "IP address", exchange.response());
    }
    boolean lacksTrailingSlash = routed.isMounted() && routed.prefix().equals(request.path());
    if (lacksTrailingSlash && endpoint != Endpoint.HOME) {
      addSlash(exchange);
      return;
    }
    if (!routed.isMounted() && !routed.ownsConnection()) {
      RequestHeadValidator.checkHttp2(request);
    }
    if (routed.error() != null) {
      throw routed.error();
    }
    if (endpoint == null) {
      refuseMethod(exchange, routed.allow());
      return;
    }
    exchange.endpoint(endpoint);
    if (isSigned) {
      admitSigned(exchange, endpoint, routed.parameter(), ip);
      return;
    }
    HttpCall call = new HttpCall(exchange, endpoint, routed.parameter(), NO_BODY);
    if (endpoint.isHealth()) {
      dispatcher.dispatch(call);
    } else {
      withMemory(
          exchange, endpoint, ip, null, SHORT_RESPONSE_BYTES, () -> dispatcher.dispatch(call));
    }
  }

  /// Redirects `/chat` to `/chat/`, where the web client's relative links work. The location is
  /// relative too, since a proxy may have removed a further prefix.
  private static void addSlash(HttpExchange exchange) {
    HttpServerRequest request = exchange.request();
    String last = request.path().substring(request.path().lastIndexOf('/'));
    exchange.response().putHeader(HttpHeaders.LOCATION, "." + last + "/");
    exchange.end(307, null);
  }

  private static void refuseMethod(HttpExchange exchange, String allow) {
    exchange.response().putHeader(HttpHeaders.ALLOW, allow);
    if (HttpMethod.OPTIONS.equals(exchange.request().method())) {
      exchange.end(204, null);
      return;
    }
    throw HttpError.because(ErrorCode.METHOD_NOT_ALLOWED, "this path takes " + allow);
  }

  private void admitSigned(
      HttpExchange exchange, Endpoint endpoint, @Nullable String parameter, Object ip) {
    HttpServerRequest request = exchange.request();
    Credentials claimed = Credentials.of(request.headers(), siblings, clock.millis());
    if (claimed.isForSibling() && endpoint.isForOperators()) {
      // Prevents a node from replaying an operator's request at its siblings.
      throw HttpError.because(
          ErrorCode.NOT_THIS_NODE,
          "an operator's request must reach the node that it is signed for: use that node's own address, not a load balancer");
    }
    if (!claimed.isFresh() && !(endpoint.access() == Access.RECORD && claimed.isLate())) {
      if (endpoint == Endpoint.EVENTS) {
        dispatcher.noteStale(new HttpCall(exchange, endpoint, parameter, NO_BODY), claimed);
      }
      throw claimed.stale();
    }
    if (endpoint.acceptsBytes()) {
      bodies.requireAcceptable(request, endpoint);
      withMemory(
          exchange,
          endpoint,
          ip,
          claimed.user(),
          // A binary body is read into one array and never copied.
          bodies.expectedLength(request, endpoint) + MemoryBudget.MIN_BYTES,
          () ->
              bodies.read(
                  exchange,
                  endpoint,
                  body -> hash(new HttpCall(exchange, endpoint, parameter, body), claimed)));
    } else if (endpoint.acceptsBody()) {
      bodies.requireAcceptable(request, endpoint);
      long length = bodies.expectedLength(request, endpoint);
      withMemory(
          exchange,
          endpoint,
          ip,
          claimed.user(),
          BODY_COPIES * length + responseBytes(endpoint, length),
          () ->
              bodies.read(
                  exchange,
                  endpoint,
                  body -> perform(new HttpCall(exchange, endpoint, parameter, body), claimed)));
    } else if (BodyReader.hasBody(request)) {
      throw HttpError.invalid("body", "must be empty");
    } else {
      HttpCall call = new HttpCall(exchange, endpoint, parameter, NO_BODY);
      withMemory(
          exchange,
          endpoint,
          ip,
          claimed.user(),
          responseBytes(endpoint),
          () -> perform(call, claimed));
    }
  }

  /// Hashes on a worker, one body at a time for each event loop.
  private void hash(HttpCall call, Credentials claimed) {
    call.then(
        context.executeBlocking(call::bodyHash),
        hash -> {
          if (!call.exchange().hasEnded()) {
            call.exchange().bodyHash(hash);
            perform(call, claimed);
          }
        });
  }

  /// Estimates the memory for a response, which is usually smaller than the request body.
  private static long responseBytes(Endpoint endpoint, long bodyBytes) {
    return switch (endpoint) {
      case IDENTITIES -> IdentitiesSize.longestResponse(bodyBytes);
      case RECOVERY -> IdentitiesSize.jsonBytes(Limits.BLOB_BYTES);
      case COMPARE -> SHORT_RESPONSE_BYTES;
      default -> 0;
    };
  }

  private static long responseBytes(Endpoint endpoint) {
    return switch (endpoint) {
      case READ_DIALOG, READ_GROUP, READ_OPS, CONVERSATIONS, INVITATIONS -> LONG_RESPONSE_BYTES;
      case READ_PIECE, READ_LIST -> Pieces.PIECE_BYTES;
      case IDENTITY, LEAVE, EVENTS -> 0;
      default -> SHORT_RESPONSE_BYTES;
    };
  }

  /// Runs the next step when there is memory for it.
  ///
  /// @param user the claimed (unverified) user
  private void withMemory(
      HttpExchange exchange,
      Endpoint endpoint,
      Object ip,
      @Nullable Address user,
      long bytes,
      Runnable next) {
    ticks.within(MEMORY_TICK_MS);
    boolean body = endpoint.acceptsBody();
    MemoryBudget.Lease lease = memory.take(ip, user, bytes, body);
    if (lease != null) {
      exchange.memory(lease);
      next.run();
      return;
    }
    long unread = body ? unreadBytes(exchange.request(), endpoint) : 0;
    if (unread > 0 && unreadBytes >= limits.memoryBytes() / 4) {
      throw noMemory();
    }
    unreadBytes += unread;
    pause(exchange.routed());
    exchange.memory(
        memory.queue(
            ip,
            user,
            bytes,
            body,
            // Resume the request in a new event loop turn, since its response may free memory for
            // many others.
            () -> {
              unreadBytes -= unread;
              context.runOnContext(_ -> granted(exchange, next));
            },
            () -> {
              unreadBytes -= unread;
              resume(exchange.routed());
              exchange.fail(noMemory());
            }));
  }

  /// Returns how much of a body can pile up while its request waits: an HTTP/2 client may fill the
  /// stream's window.
  private long unreadBytes(HttpServerRequest request, Endpoint endpoint) {
    long length = bodies.expectedLength(request, endpoint);
    return BodyReader.isHttp1(request) || length <= MemoryBudget.MIN_BYTES
        ? 0
        : Math.min(length, Http2Limits.STREAM_WINDOW_BYTES);
  }

  private static HttpError noMemory() {
    return HttpError.because(ErrorCode.OVERLOADED, "no memory is free: try again");
  }

  private static void granted(HttpExchange exchange, Runnable next) {
    resume(exchange.routed());
    if (exchange.response().closed()) {
      exchange.abandon();
    } else {
      exchange.run(next);
    }
  }

  private static void pause(RoutedRequest routed) {
    HttpServerRequest request = routed.request();
    if (routed.ownsConnection()) {
      request.pause();
      ConnectionSettings.read(request.connection(), false);
    } else if (!request.isEnded()) {
      request.pause();
    }
  }

  private static void resume(RoutedRequest routed) {
    HttpServerRequest request = routed.request();
    if (routed.ownsConnection()) {
      ConnectionSettings.read(request.connection(), true);
      request.resume();
    } else if (!request.isEnded()) {
      request.resume();
    }
  }

  private void perform(HttpCall call, Credentials claimed) {
    HttpExchange exchange = call.exchange();
    exchange.run(() -> {
      if (inFlight >= maxInFlight) {
        throw HttpError.because(ErrorCode.OVERLOADED, "too many requests are in flight: try again");
      }
      inFlight++;
      metrics.inFlight().incrementAndGet();
      exchange.onEnd(this::release);
      dispatcher.dispatch(call, claimed);
    });
  }

  private void release() {
    inFlight--;
    metrics.inFlight().decrementAndGet();
  }
}
