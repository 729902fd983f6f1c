package dev.parley.client.http;

import dev.parley.base.RecentValues;
import dev.parley.client.ApiException;
import dev.parley.client.ApiException.FieldError;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClosedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.Results.FieldErrorImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Signed;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The HTTP layer below [SignedRequests]. It sends one request with its signature headers to one
/// node, and parses the JSON response or error. It also echoes the tokens of recent writes, for
/// read-your-writes consistency across sibling nodes. Thread-safe.
public final class HttpTransport {

  /// The size limit of a response: about 500 messages of the largest size.
  static final int MAX_RESPONSE_BYTES = 128 * 1024 * 1024;

  static final String WRITTEN = "X-Written";

  /// The header with the node's time. A proxy may have put its own into `Date`.
  static final String NODE_TIME = "X-Date";

  /// How many read-your-writes tokens a request carries: for own writes, and for ops seen as
  /// events.
  private static final int MAX_WRITES = 8;

  private static final int MAX_SEEN_OPS = 4;

  /// How long a write token is sent. By then gossip or anti-entropy sync should have replicated the
  /// record.
  static final long WRITE_LIFETIME_MS = 30_000;

  private static final Pattern TOKEN = Pattern.compile("[a-z0-9.]{1,128}");
  private static final String OP_TOKEN = Domain.MEMBERS.kind() + ".";

  private static final String BYTES = "application/octet-stream";
  private static final String EVENTS = "text/event-stream";

  /// A minimal JSON codec, since Vert.x's default one initializes all of Jackson, which is slow.
  public static final JacksonCodec JSON = new JacksonCodec();

  /// Sends requests, and runs work that would block an event loop.
  public interface Http {
    Future<Response> send(
        URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body);

    /// Sends a request that uploads or downloads file content. The response may be as large as a
    /// piece.
    Future<Response> transfer(
        URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body);

    /// Sends a GET for a streaming response, which is returned paused.
    Future<HttpClientResponse> open(
        URI node, String path, Map<String, String> headers, Duration held);

    <T> Future<T> compute(Callable<T> work);

    Future<Void> pause(long ms);

    Future<Void> close();
  }

  /// A response of the node.
  ///
  /// @param date the `Date` header
  /// @param written the `X-Written` header
  public record Response(
      int status, @Nullable String date, @Nullable String written, byte[] body) {}

  /// A read-your-writes token from a node, and the user who signed that write.
  private record Write(Address user, String token) {}

  private final Http http;
  private final ClientOptions options;
  private final Set<Runnable> closeTasks = ConcurrentHashMap.newKeySet();
  private final RecentValues<Write> writes;
  private final RecentValues<String> seenOps;
  private final ConfirmedClock confirmedClock;
  private volatile boolean closed;

  HttpTransport(Http http, ClientOptions options) {
    this.http = http;
    this.options = options;
    this.confirmedClock = new ConfirmedClock(options.clock(), options.maxClockCorrection());
    this.writes = new RecentValues<>(MAX_WRITES, WRITE_LIFETIME_MS, options.clock());
    this.seenOps = new RecentValues<>(MAX_SEEN_OPS, WRITE_LIFETIME_MS, options.clock());
  }

  ConfirmedClock confirmedClock() {
    return confirmedClock;
  }

  /// Stores the tokens of an `X-Written` header, so that a sibling waits for these records before
  /// serving later requests.
  void addWriteTokens(Address user, String header) {
    Stream.of(header.split(",", MAX_WRITES + MAX_SEEN_OPS + 1))
        .filter(TOKEN.asMatchPredicate())
        .forEach(token -> writes.add(new Write(user, token)));
  }

  /// Stores a token for an op seen as an event, since the next request may query its group at a
  /// sibling.
  void addSeenOp(Hash op) {
    seenOps.add(OP_TOKEN + op.toHex());
  }

  /// Returns the `X-Written` value for a user's request, possibly empty. Op tokens apply to all
  /// signers, since an op may admit another key.
  String writeTokens(Address user) {
    Stream<String> own =
        writes.list().stream()
            .filter(write -> write.user().equals(user) || write.token().startsWith(OP_TOKEN))
            .map(Write::token);
    return Stream.concat(seenOps.list().stream(), own).distinct().collect(Collectors.joining(","));
  }

  /// Sends a request to a node.
  ///
  /// @param signed the values of the signature headers, null for none
  Future<JsonObject> send(
      URI node,
      String method,
      String pathAndQuery,
      @Nullable Signed signed,
      byte @Nullable [] body) {
    return ifOpen(() ->
        http.send(node, method, pathAndQuery, headers(signed, body), body)
            .recover(failure -> unreachable(node, failure))
            .map(answer -> {
              parseDate(answer.date()).ifPresent(confirmedClock::update);
              if (signed != null && answer.written() != null) {
                addWriteTokens(signed.author(), answer.written());
              }
              return interpret(node, answer);
            }));
  }

  /// Sends a request whose body, or whose response if it succeeds, is not JSON.
  Future<byte[]> transfer(
      URI node, String method, String path, Signed signed, byte @Nullable [] body) {
    Map<String, String> headers = headers(signed, null);
    headers.put(body == null ? "Accept" : "Content-Type", BYTES);
    return ifOpen(() ->
        http.transfer(node, method, path, headers, body)
            .recover(failure -> unreachable(node, failure))
            .map(answer -> answer.status() / 100 == 2 ? answer.body() : refuse(node, answer)));
  }

  private byte[] refuse(URI node, Response answer) {
    interpret(node, answer);
    throw new UntrustedResponseException("it is an error without a code");
  }

  /// Opens a stream of events; the response is paused.
  ///
  /// @param correctionMs what was added to the device's clock for the signed time. It lets the node
  ///   notice that its own clock is wrong
  Future<HttpClientResponse> open(
      URI node, String pathAndQuery, Signed signed, long correctionMs, Duration held) {
    return ifOpen(() -> openStream(node, pathAndQuery, signed, correctionMs, held));
  }

  private Future<HttpClientResponse> openStream(
      URI node, String pathAndQuery, Signed signed, long correctionMs, Duration held) {
    Map<String, String> headers = headers(signed, null);
    headers.put("Accept", EVENTS);
    if (correctionMs != 0) {
      headers.put("X-Clock-Correction", Long.toString(correctionMs));
    }
    return http.open(node, pathAndQuery, headers, held)
        .compose(response ->
            isStream(response)
                ? Future.succeededFuture(response)
                : VertxHttp.collect(response, MAX_RESPONSE_BYTES)
                    .timeout(Timeouts.perNode(options).toMillis(), TimeUnit.MILLISECONDS)
                    .eventually(() -> response.request().reset())
                    .map(answer -> notStream(node, answer)))
        .recover(failure -> unreachable(node, failure));
  }

  private static boolean isStream(HttpClientResponse response) {
    String type = response.getHeader("Content-Type");
    return response.statusCode() == 200 && type != null && type.startsWith(EVENTS);
  }

  private HttpClientResponse notStream(URI node, Response answer) {
    interpret(node, answer);
    throw new UntrustedResponseException("it is not a stream of events");
  }

  private static <T> Future<T> unreachable(URI node, Throwable failure) {
    boolean answered =
        failure instanceof UntrustedResponseException || failure instanceof ApiException;
    return Future.failedFuture(answered ? failure : UnreachableException.ofRequest(node, failure));
  }

  <T> Future<T> compute(Callable<T> work) {
    try {
      return http.compute(work);
    } catch (RejectedExecutionException e) {
      return Future.failedFuture(new ClosedException(e));
    }
  }

  /// Runs a request, or returns a failed future after a close, when Vert.x would throw.
  private <T> Future<T> ifOpen(Supplier<Future<T>> request) {
    try {
      return closed ? Future.failedFuture(new ClosedException(null)) : request.get();
    } catch (IllegalStateException | RejectedExecutionException e) {
      return Future.failedFuture(new ClosedException(e));
    }
  }

  /// Completes after a delay, or when the client is closed.
  Future<Void> pause(long ms) {
    Promise<Void> paused = Promise.promise();
    whenClosed(paused::tryComplete, paused.future());
    ifOpen(() -> http.pause(ms)).onComplete(paused::tryComplete, paused::tryFail);
    return paused.future();
  }

  /// Runs a task when the client is closed, in any thread, unless `until` completes first.
  void whenClosed(Runnable task, Future<?> until) {
    closeTasks.add(task);
    until.onComplete(_ -> closeTasks.remove(task));
    if (closed && closeTasks.remove(task)) {
      task.run();
    }
  }

  @SuppressWarnings("ModifyCollectionInEnhancedForLoop") // The set is concurrent.
  Future<Void> close() {
    closed = true;
    for (Runnable task : closeTasks) {
      if (closeTasks.remove(task)) {
        task.run();
      }
    }
    return http.close();
  }

  /// Returns the five headers that authenticate a request.
  public static Map<String, String> signatureHeaders(Signed signed) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("X-User", signed.author().toString());
    headers.put("X-Ts", Long.toString(signed.originTs()));
    headers.put("X-Node", signed.origin().toString());
    headers.put("X-Sig", signed.requireSignature().toHex());
    headers.put("X-Sig-Version", Integer.toString(signed.version()));
    return headers;
  }

  private Map<String, String> headers(@Nullable Signed signed, byte @Nullable [] body) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (signed != null) {
      headers.putAll(signatureHeaders(signed));
      String written = writeTokens(signed.author());
      if (!written.isEmpty()) {
        headers.put(WRITTEN, written);
      }
    }
    if (body != null) {
      headers.put("Content-Type", "application/json");
    }
    return headers;
  }

  private JsonObject interpret(URI node, Response answer) {
    boolean success = answer.status() / 100 == 2;
    JsonObject json;
    try {
      json = (JsonObject) JSON.fromString(new String(answer.body(), StandardCharsets.UTF_8));
    } catch (DecodeException | ClassCastException _) {
      if (success) {
        throw new UntrustedResponseException("it is not JSON; " + notNode(node));
      }
      json = new JsonObject();
    }
    // Also returns the body of a rejected batch of ops, which has a result for each op.
    if (success || json.containsKey("results")) {
      return json;
    }
    throw error(node, answer, json);
  }

  private ApiException error(URI node, Response answer, JsonObject problem) {
    try {
      List<FieldError> errors =
          problem.containsKey("errors")
              ? JsonFields.objects(problem, "errors").stream()
                  .<FieldError>map(
                      e -> new FieldErrorImpl(e.getString("field", ""), e.getString("message", "")))
                  .toList()
              : List.of();
      String code = problem.getString("code", "");
      String detail = problem.getString("detail", problem.getString("title", ""));
      if (code.isEmpty()) {
        return foreignError(node, answer.status(), detail);
      }
      Duration skew = code.equals("stale_timestamp") ? skew(answer.date()) : null;
      return new ApiException(answer.status(), code, detail, errors, skew, problem);
    } catch (ClassCastException _) {
      return foreignError(node, answer.status(), "");
    }
  }

  /// Creates the exception for an error without a code, which must come from a proxy or another
  /// server.
  private static ApiException foreignError(URI node, int status, String detail) {
    String hint =
        status == 404 || status == 405
            ? notNode(node)
            : "this response of " + node + " does not look like a node's; a proxy may have sent it";
    return new ApiException(
        status, "", detail.isEmpty() ? hint : detail + "; " + hint, List.of(), null);
  }

  private static String notNode(URI node) {
    return node + " does not look like a Parley node; the URL may lack a prefix such as /chat";
  }

  private @Nullable Duration skew(@Nullable String date) {
    return parseDate(date)
        .map(nodeTime -> Duration.between(options.clock().instant(), nodeTime))
        .orElse(null);
  }

  private static Optional<Instant> parseDate(@Nullable String header) {
    try {
      return Optional.ofNullable(header)
          .map(date -> ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant());
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
