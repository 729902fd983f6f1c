package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.RequestSpan;
import dev.parley.node.bus.Refusal;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A request and its response, which is sent once. Confined to one event loop.
public final class HttpExchange {

  private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

  private static final CharSequence PROBLEM =
      HttpHeaders.createOptimized("application/problem+json");

  /// The authentication scheme, which RFC 9110 requires in a 401.
  private static final CharSequence SCHEME = HttpHeaders.createOptimized("Parley");

  public static final CharSequence NO_STORE = HttpHeaders.createOptimized("no-store");

  private final HttpServerRequest request;
  private final @Nullable RoutedRequest routed;
  private final ResponseWriter writer;
  private final HttpMetrics metrics;
  private final MissingStoreLog missingStore;
  private final @Nullable RequestSpan span;
  private final long startedNanos = System.nanoTime();
  private @Nullable String id;
  private @Nullable Endpoint endpoint;
  private MemoryBudget.@Nullable Lease memory;
  private @Nullable Runnable onEnd;
  private @Nullable Consumer<ErrorCode> onError;
  private Consumer<SignedRecord> onWrite = _ -> {};
  private @Nullable Hash bodyHash;
  private boolean isOfOperator;
  private boolean ended;

  public HttpExchange(
      RoutedRequest routed,
      ResponseWriter writer,
      HttpMetrics metrics,
      MissingStoreLog missingStore) {
    this(routed.request(), routed, writer, metrics, missingStore);
  }

  /// @param routed null for a request that cannot be read, and so has no path
  HttpExchange(
      HttpServerRequest request,
      @Nullable RoutedRequest routed,
      ResponseWriter writer,
      HttpMetrics metrics,
      MissingStoreLog missingStore) {
    this.request = request;
    this.routed = routed;
    this.writer = writer;
    this.metrics = metrics;
    this.missingStore = missingStore;
    this.span =
        routed == null ? null : RequestSpan.start(request, routed.template(), routed.isMounted());
  }

  public HttpServerRequest request() {
    return request;
  }

  public HttpServerResponse response() {
    return request.response();
  }

  public RoutedRequest routed() {
    return requireNonNull(routed);
  }

  /// See [RoutedRequest#ownsConnection].
  public boolean ownsConnection() {
    return routed == null || routed.ownsConnection();
  }

  /// Whether the connection belongs to an application, so that the node must not change it.
  public boolean isMounted() {
    return routed != null && routed.isMounted();
  }

  /// Runs an action when the response has ended, or the client has disconnected. It misses a
  /// disconnect that has already happened, which [#run] rules out for a GET.
  public void onClose(Runnable action) {
    routed().routing().addEndHandler(_ -> action.run());
  }

  /// Ends a streamed response.
  public Future<Void> endStream(Buffer last) {
    return ResponseWriter.end(request, last);
  }

  /// Stops sending to a client that is too slow. Other requests of an HTTP/2 connection go on.
  public void abort() {
    ResponseWriter.abort(request);
  }

  /// Whether the application has responded in the node's place, for instance after a timeout.
  public boolean isAnsweredByApplication() {
    return !ended && isMounted() && response().headWritten();
  }

  /// Sets the endpoint under which the exchange is counted and logged.
  void endpoint(Endpoint matched) {
    this.endpoint = matched;
  }

  /// Sets the memory that is released when the client has received the response.
  void memory(MemoryBudget.Lease lease) {
    this.memory = lease;
  }

  public MemoryBudget.Lease memory() {
    return requireNonNull(memory);
  }

  /// Sets the action that runs just before the response is sent.
  void onEnd(Runnable action) {
    this.onEnd = action;
  }

  /// Sets the action that runs if the response is an error.
  public void onError(Consumer<ErrorCode> action) {
    this.onError = action;
  }

  /// Sets the action that runs for each record that the request stores, or finds stored.
  public void onWrite(Consumer<SignedRecord> action) {
    this.onWrite = action;
  }

  /// Reports a record that the request has stored or found stored. Call it before responding.
  public void wrote(SignedRecord record) {
    onWrite.accept(record);
  }

  /// The hash of a long body, which a worker has computed; null for any other.
  @Nullable Hash bodyHash() {
    return bodyHash;
  }

  void bodyHash(Hash hash) {
    this.bodyHash = hash;
  }

  /// Whether access control has found that an operator signed the request.
  public boolean isOfOperator() {
    return isOfOperator;
  }

  public void markAsOperator() {
    isOfOperator = true;
  }

  /// Frees the memory and the in-flight slot of a request that may wait for a long time.
  public void free() {
    memory().release();
    requireNonNull(onEnd).run();
    onEnd = null;
  }

  boolean hasEnded() {
    return ended;
  }

  /// Runs a step, and responds with an error if it throws. Every asynchronous stage continues here,
  /// so no stream, poll or download starts for a client that has gone. A write still completes.
  public void run(Runnable step) {
    if (span == null) {
      runOrFail(step);
    } else {
      span.run(() -> runOrFail(step));
    }
  }

  private boolean isReadOfClosedClient() {
    return response().closed()
        && (HttpMethod.GET.equals(request.method()) || HttpMethod.HEAD.equals(request.method()));
  }

  private void runOrFail(Runnable step) {
    if (isAnsweredByApplication() || isReadOfClosedClient()) {
      abandon();
      return;
    }
    try {
      step.run();
    } catch (HttpError error) {
      fail(error);
    } catch (MalformedException malformed) {
      fail(HttpError.invalid(malformed));
    } catch (RuntimeException unexpected) {
      fail(internal(unexpected));
    }
  }

  public void fail(HttpError error) {
    fail(error, error.toJson());
  }

  /// Responds with an error whose JSON has additional fields.
  void fail(HttpError error, JsonWriter problem) {
    if (isAnsweredByApplication()) {
      abandon();
    }
    if (ended) {
      return;
    }
    ErrorCode code = error.code();
    metrics.refused(code);
    if (onError != null) {
      onError.accept(code);
    }
    if (code.status() == 401) {
      response().putHeader("www-authenticate", SCHEME);
    }
    if (error.retryAfterSeconds() > 0) {
      response().putHeader(HttpHeaders.RETRY_AFTER, Integer.toString(error.retryAfterSeconds()));
    }
    response().putHeader(HttpHeaders.CONTENT_TYPE, PROBLEM);
    response().putHeader(HttpHeaders.CACHE_CONTROL, NO_STORE);
    end(code.status(), Buffer.buffer(problem.toBytes()));
  }

  /// The error for a failed step. Logs the failure, unless it is a refusal by the store.
  public HttpError errorFor(Throwable failure) {
    HttpError error = HttpError.ofStore(failure);
    if (error == null) {
      return internal(failure);
    }
    if (Refusal.of(failure) == null) {
      missingStore.report(failure);
    }
    return error;
  }

  private HttpError internal(Throwable unexpected) {
    if (id == null) {
      id = RequestId.of(request);
    }
    // Log the endpoint and not the path, because paths contain user addresses.
    Object what = endpoint == null ? request.method() : endpoint;
    LOG.error("request {} ({}) failed unexpectedly", id, what, unexpected);
    return HttpError.because(ErrorCode.INTERNAL, "the node's log says why, at request " + id);
  }

  /// Sends the response, unless one was sent.
  public void end(int status, @Nullable Buffer content) {
    if (isAnsweredByApplication()) {
      abandon();
    } else if (!ended) {
      settle(status);
      writer.write(request, status, content, memory);
    }
  }

  /// Begins a streamed response. The first write sends its head. The caller must release the
  /// memory.
  public void begin(int status) {
    settle(status);
    writer.begin(request, status);
  }

  /// Compresses the content of the response if the client accepts that, and sets the header.
  byte[] compress(byte[] content) {
    ResponseCompressor.Body body =
        writer.compressor().compress(content, AcceptEncoding.of(request));
    if (body.coding() != null) {
      response().putHeader(HttpHeaders.CONTENT_ENCODING, body.coding());
    }
    return body.content();
  }

  /// Ends an exchange whose connection switches to another protocol, which sends the response.
  void switchProtocols() {
    response().setStatusCode(101);
    settle(101);
    memory().release();
  }

  private void settle(int status) {
    ended = true;
    response().putHeader(RequestId.HEADER, id == null ? RequestId.of(request) : id);
    if (isMounted() && !response().headers().contains(HttpHeaders.CONTENT_ENCODING)) {
      // Stops the application's server from compressing: see Endpoint.mixesSecrets.
      response().putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY);
    }
    // Do this first, so that metrics and the slot are up to date when the client has the response.
    metrics.answered(endpoint, status, System.nanoTime() - startedNanos);
    if (span != null) {
      span.end(status);
    }
    if (onEnd != null) {
      onEnd.run();
    }
  }

  /// Ends without a response: the client has disconnected, or the application has responded.
  public void abandon() {
    if (ended) {
      return;
    }
    ended = true;
    if (span != null) {
      span.abandon();
    }
    if (memory != null) {
      memory.release();
    }
    if (onEnd != null) {
      onEnd.run();
    }
  }
}
