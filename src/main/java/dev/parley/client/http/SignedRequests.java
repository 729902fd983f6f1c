package dev.parley.client.http;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.RefusedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The signing step of the send path: signs one user's requests with a {@link RequestSigner}, and
 * sends them through the {@link HttpTransport}, with retries, failover and clock skew correction.
 *
 * <p>A signature is bound to a node, so a failover signs again. A record keeps its signed time and
 * therefore its id, which makes retries idempotent. Thread-safe; signing and parsing run off the
 * event loop.
 */
public final class SignedRequests {

  private static final byte[] NO_BODY = new byte[0];

  /**
   * The throttle for typing indicators. It exceeds the nodes' minimum interval, since signing
   * happens shortly after the call.
   */
  private static final long SIGNAL_INTERVAL_MS = Signal.INTERVAL_MS + 1_000;

  /** The maximum number of attempts at one URL before a failover or a backoff. */
  static final int IMMEDIATE_ATTEMPTS = 3;

  /** The largest skew at which nodes accept the device's own time, with a margin for transit. */
  private static final Duration MAX_AGREEING_SKEW = Duration.ofSeconds(20);

  /**
   * How far a message is postdated to supersede another. Nodes reject a time much further ahead.
   */
  private static final long MAX_POSTDATING_MS = 25_000;

  private record Outgoing(Signed signed, byte @Nullable [] body) {}

  private final ClientOptions options;
  private final SigningKey key;
  private final HttpTransport transport;
  private final NodeList nodes;
  private final Map<URI, NodeInfo> descriptions;
  private final AtomicLong lastTs = new AtomicLong();
  private final AtomicLong lastSignalMs = new AtomicLong();

  /** The offset that is added to this machine's clock, for each node that has refused its time. */
  private final Map<URI, Duration> corrections;

  public SignedRequests(Function<NodeList, HttpTransport.Http> http, ClientOptions options) {
    this.options = options;
    this.key = options.key();

    this.nodes = new NodeList(options.nodes());
    this.transport = new HttpTransport(http.apply(nodes), options);
    this.descriptions = new ConcurrentHashMap<>();
    this.corrections = new ConcurrentHashMap<>();
  }

  private SignedRequests(SignedRequests shared, SigningKey key) {
    this.options = shared.options;
    this.key = key;
    this.transport = shared.transport;
    this.descriptions = shared.descriptions;
    this.nodes = shared.nodes;
    this.corrections = shared.corrections;
  }

  /**
   * Returns an instance on the same connections that signs with another key, such as an invite
   * link's. Both instances share the clock correction.
   */
  public SignedRequests signedBy(SigningKey other) {
    return new SignedRequests(this, other);
  }

  public SigningKey key() {
    return key;
  }

  public Address address() {
    return key.address();
  }

  public NodeList nodes() {
    return nodes;
  }

  /** Returns the read-your-writes tokens of the user's latest writes; empty for none. */
  public String written() {
    return transport.written(address());
  }

  /**
   * Restores the tokens that {@link #written} returned in an earlier process, unless they have
   * expired.
   */
  public void wrote(String tokens, long savedMs) {
    if (Math.abs(nowMs() - savedMs) <= HttpTransport.WRITE_LIFETIME_MS) {
      transport.wrote(address(), tokens);
    }
  }

  public void saw(Hash op) {
    transport.saw(op);
  }

  public Future<NodeInfo> node() {
    return read(this::describe);
  }

  public Future<JsonObject> status() {
    return read(this::status);
  }

  /** Sends {@code GET /node} to one node, without backoff or failover. */
  public Future<JsonObject> status(URI node) {
    return repeated(node, 1, () -> transport.send(node, "GET", "/node", null, null))
        .map(json -> nodes.described(node, json));
  }

  private Future<NodeInfo> describe(URI node) {
    NodeInfo known = descriptions.get(node);
    return known != null
        ? Future.succeededFuture(known)
        : status(node)
            .map(json -> nodes.checked(node, ResponseReader.read(json, ResponseReader::node)))
            .onSuccess(description -> descriptions.put(node, description));
  }

  /** Sends a GET. All parsers run on a worker thread. */
  public <T> Future<T> get(String path, Function<JsonObject, T> parser) {
    return read(getting(path, parser));
  }

  /** Probes with a cheap signed read, without backoff, whether a node currently serves the user. */
  public Future<Boolean> isServed() {
    return atAnyNode(getting("/identity/" + address(), json -> true))
        .otherwise(failure -> failure instanceof ApiException && !Retries.isTemporary(failure));
  }

  private <T> Function<URI, Future<T>> getting(String path, Function<JsonObject, T> parser) {
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.request("GET", path, nowMs(), NO_BODY), null);
    return request(new Attempts(), "GET", path, signing, parser);
  }

  /** Sends a POST without records of the user, which is safe to repeat. */
  public <T> Future<T> query(String path, JsonObject body, Function<JsonObject, T> parser) {
    byte[] bytes = utf8(body);
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.request("POST", path, nowMs(), bytes), bytes);
    return read(request(new Attempts(), "POST", path, signing, parser));
  }

  /**
   * Downloads a file's piece list or one piece, with failover but no backoff.
   *
   * @param isRight verifies the bytes on a worker thread; a mismatch is treated as a fault of the
   *     node
   */
  public Future<byte[]> getBytes(String path, Predicate<byte[]> isRight) {
    return atAnyNode(node ->
        transfer(node, "GET", path, null)
            .compose(bytes -> compute(() -> checked(node, bytes, isRight))));
  }

  private static byte[] checked(URI node, byte[] bytes, Predicate<byte[]> isRight) {
    if (!isRight.test(bytes)) {
      throw new UntrustedResponseException(node + " has sent bytes that are not those of the file");
    }
    return bytes;
  }

  /** Uploads a file's piece list or one piece to the current node, without failover. */
  public Future<Void> putBytes(String path, byte[] body) {
    return transfer(nodes.current(), "PUT", path, body).mapEmpty();
  }

  private Future<byte[]> transfer(URI node, String method, String path, byte @Nullable [] body) {
    return signed(
        node,
        author ->
            compute(() -> author.request(method, path, nowMs(), body == null ? NO_BODY : body))
                .compose(signed -> transport.transfer(node, method, path, signed, body)));
  }

  /** Sends a typing indicator to the current node, without failover. Calls are throttled. */
  public Future<Void> signal(String path, Function<Signed, Signal> content) {
    long now = nowMs();
    long last = lastSignalMs.get();
    if (Math.abs(now - last) < SIGNAL_INTERVAL_MS || !lastSignalMs.compareAndSet(last, now)) {
      return Future.succeededFuture();
    }
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.signal(nowMs(), content), utf8(new JsonObject()));
    return request(new Attempts(), "POST", path, signing, json -> json)
        .apply(nodes.current())
        .mapEmpty();
  }

  /**
   * Opens a stream of events at one of the nodes.
   *
   * @param held how long a proxy may hold the response back, in addition to the usual timeout
   */
  public Future<HttpClientResponse> open(URI node, String path, Duration held) {
    return signed(
        node,
        author -> {
          long correctionMs = corrections.getOrDefault(node, Duration.ZERO).toMillis();
          return compute(() ->
                  author.request("GET", path, options.clock().millis() + correctionMs, NO_BODY))
              .compose(signed -> transport.open(node, path, signed, correctionMs, held));
        });
  }

  /**
   * Signs a record and sends it. The headers of the request have the signature of the record.
   *
   * @param content makes the record from its author, time and signature
   * @param parser gets the response, and the record as it was sent
   */
  public <R extends SignedRecord, T> Future<T> write(
      String method,
      String path,
      Function<Signed, R> content,
      @Nullable JsonObject body,
      BiFunction<JsonObject, R, T> parser) {
    return write(method, path, 0, content, body, parser);
  }

  /**
   * Signs and sends a record that supersedes another.
   *
   * @param replacedTs the signed time of that record; the new one is signed later
   */
  public <R extends SignedRecord, T> Future<T> write(
      String method,
      String path,
      long replacedTs,
      Function<Signed, R> content,
      @Nullable JsonObject body,
      BiFunction<JsonObject, R, T> parser) {
    return write(method, path, () -> tsAfter(replacedTs), content, record -> {}, body, parser);
  }

  /**
   * Signs and sends a record with a custom source of the signed time, and reports each signed
   * attempt.
   */
  public <R extends SignedRecord, T> Future<T> write(
      String method,
      String path,
      LongSupplier time,
      Function<Signed, R> content,
      Consumer<R> onSigned,
      @Nullable JsonObject body,
      BiFunction<JsonObject, R, T> parser) {
    byte[] bytes = body == null ? null : utf8(body);
    Attempts attempts = new Attempts();
    AtomicReference<R> last = new AtomicReference<>();
    Function<RequestSigner, Outgoing> signing =
        author -> {
          R before = last.get();
          long ts =
              before == null || attempts.renew() ? time.getAsLong() : before.signed().originTs();
          R record = author.record(ts, content);
          onSigned.accept(record);
          last.set(record);
          return new Outgoing(record.signed(), bytes);
        };
    Function<URI, Future<T>> request =
        request(attempts, method, path, signing, json -> parser.apply(json, last.get()));
    return retries()
        .write(() -> atAnyNode(request), attempts::mayRenew)
        .recover(failure ->
            attempts.fail(
                () -> requireNonNull(last.get()).key(),
                () -> requireNonNull(last.get()).signed().originTs(),
                failure));
  }

  /** Signs a record that {@link #post} will send, with a time that no other record has. */
  public <R extends SignedRecord> Future<R> sign(Function<Signed, R> content) {
    return sign(this::nextTs, content);
  }

  /** Signs a record with the device's own time; see {@link #requireOwnTime}. */
  public <R extends SignedRecord> Future<R> signWithOwnTime(Function<Signed, R> content) {
    return requireOwnTime().compose(agrees -> sign(options.clock()::millis, content));
  }

  private <R extends SignedRecord> Future<R> sign(LongSupplier time, Function<Signed, R> content) {
    return read(node ->
        describe(node)
            .compose(info -> compute(() -> author(info).record(time.getAsLong(), content))));
  }

  /**
   * Sends signed records in the body of a POST, which is signed as a request.
   *
   * @param first the id of the first record
   * @param body makes the body for the node that the author signs for
   */
  public <T> Future<T> post(
      String path,
      Hash first,
      Function<RequestSigner, JsonObject> body,
      Function<JsonObject, T> parser) {
    Attempts attempts = new Attempts();
    Function<RequestSigner, Outgoing> signing =
        author -> {
          byte[] bytes = utf8(body.apply(author));
          return new Outgoing(author.request("POST", path, nowMs(), bytes), bytes);
        };
    return retries()
        .write(() -> atAnyNode(request(attempts, "POST", path, signing, parser)), () -> false)
        .recover(failure -> attempts.fail(() -> first, () -> 0, failure));
  }

  private <T> Function<URI, Future<T>> request(
      Attempts attempts,
      String method,
      String path,
      Function<RequestSigner, Outgoing> signing,
      Function<JsonObject, T> parser) {
    return node ->
        signed(
            node,
            author ->
                compute(() -> signing.apply(author))
                    .compose(request ->
                        transport
                            .send(node, method, path, request.signed(), request.body())
                            .compose(json -> compute(() -> ResponseReader.read(json, parser)))
                            .onFailure(failure -> attempts.failed(node, failure))));
  }

  private <T> Future<T> read(Function<URI, Future<T>> request) {
    return retries().read(() -> atAnyNode(request));
  }

  private Retries retries() {
    return new Retries(this, options.retry());
  }

  /** Tries the nodes in turn, beginning with the current one. */
  private <T> Future<T> atAnyNode(Function<URI, Future<T>> request) {
    return atNode(nodes.current(), 1, request);
  }

  private <T> Future<T> atNode(URI node, int tried, Function<URI, Future<T>> request) {
    return request
        .apply(node)
        .recover(failure ->
            Attempts.isFaultOfNode(failure)
                ? nodes
                    .loaded()
                    .compose(loaded ->
                        tried < nodes.all().size()
                            ? atNode(nodes.leave(node), tried + 1, request)
                            : noneServed(failure))
                : Future.failedFuture(failure));
  }

  private <T> Future<T> noneServed(Throwable failure) {
    nodes.returnToGiven();
    return Future.failedFuture(failure);
  }

  /** Signs and sends a request. Retries once if the node's peer id or clock is not as expected. */
  private <T> Future<T> signed(URI node, Function<RequestSigner, Future<T>> request) {
    Supplier<Future<T>> attempt = () -> describe(node).compose(info -> request.apply(author(info)));
    Supplier<Future<T>> corrected =
        () ->
            attempt
                .get()
                .recover(failure ->
                    failure instanceof ApiException refusal && learn(node, refusal)
                        ? attempt.get()
                        : Future.failedFuture(failure));
    // Waits for the persisted state, which has the previous process's read-your-writes tokens.
    Future<?> loaded = nodes.loaded().isComplete() ? Future.succeededFuture() : nodes.loaded();
    return describe(node)
        .compose(known -> loaded)
        .compose(ready -> repeated(node, 1, corrected))
        .andThen(result -> {
          if (result.succeeded()) {
            nodes.answered();
          }
        });
  }

  /**
   * Sends a request again at once after a lost connection, since a node may close an idle one at
   * any time. It does the same if the URL may be a load balancer with other nodes behind it.
   */
  private <T> Future<T> repeated(URI node, int attempt, Supplier<Future<T>> request) {
    return request
        .get()
        .recover(failure ->
            attempt < IMMEDIATE_ATTEMPTS && maySucceedAtOnce(node, failure)
                ? repeated(node, attempt + 1, request)
                : Future.failedFuture(failure));
  }

  /** A timeout does not qualify, since it has used up the time. */
  private boolean maySucceedAtOnce(URI node, Throwable failure) {
    return failure instanceof ApiException refusal
        ? nodes.mayHaveSiblings(node) && Attempts.maySucceedAtSibling(refusal)
        : failure instanceof UnreachableException absent && Attempts.isConnectionLost(absent);
  }

  private boolean learn(URI node, ApiException refusal) {
    if (refusal.code().equals("wrong_node")) {
      descriptions.remove(node);
      return true;
    }
    Duration skew = refusal.clockSkew();
    if (skew == null || skew.abs().compareTo(options.maxClockCorrection()) > 0) {
      return false;
    }
    corrections.put(node, skew);
    return true;
  }

  private RequestSigner author(NodeInfo node) {
    return new RequestSigner(key, options.signatureVersion(), node.peerId());
  }

  /** Runs signing and verifying on a worker thread, as they would block the event loop. */
  public <T> Future<T> compute(Callable<T> work) {
    return transport.compute(work);
  }

  public static String page(int limit, @Nullable String after) {
    return "?limit=" + limit + (after == null ? "" : "&after=" + after);
  }

  /** Completes after a delay, or when the client is closed. */
  public Future<Void> pause(long ms) {
    return ms == 0 ? Future.succeededFuture() : transport.pause(ms);
  }

  public void whenClosed(Runnable task, Future<?> until) {
    transport.whenClosed(task, until);
  }

  public Future<Void> close() {
    return transport.close();
  }

  private static byte[] utf8(JsonObject body) {
    return HttpTransport.JSON.toString(body).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the corrected time, for all that is signed or compared with a signed time. */
  public long nowMs() {
    return nowMsAt(nodes.current());
  }

  private long nowMsAt(URI node) {
    return options.clock().millis() + corrections.getOrDefault(node, Duration.ZERO).toMillis();
  }

  /**
   * Fails unless the node accepts the device's own time. A node must not date a record that ends a
   * role, or erases what came before it.
   */
  public Future<Void> requireOwnTime() {
    // Asks again before it refuses, since a clock may have been set meanwhile.
    Future<?> compared = clocksAgree() ? Future.succeededFuture() : status(nodes.current());
    return compared.compose(
        done -> clocksAgree() ? Future.succeededFuture() : Future.failedFuture(wrongClock()));
  }

  private boolean clocksAgree() {
    return transport.confirmedClock().skew().abs().compareTo(MAX_AGREEING_SKEW) <= 0;
  }

  private ApiException wrongClock() {
    Duration skew = transport.confirmedClock().skew();
    return new ApiException(401, "stale_timestamp", "this needs a correct clock", List.of(), skew);
  }

  /** Returns the earlier of the device's own time and {@link #nowMs}, which follows the node. */
  public long earliestNowMs() {
    return Math.min(options.clock().millis(), nowMs());
  }

  /** Returns the time by which messages are erased. See {@link ConfirmedClock}. */
  public long confirmedNowMs() {
    return transport.confirmedClock().nowMs();
  }

  /** Asks the current node for its time, without retries, unless it has just responded. */
  public Future<Void> confirmTime() {
    return transport.confirmedClock().isStale()
        ? transport.send(nodes.current(), "GET", "/node", null, null).mapEmpty()
        : Future.succeededFuture();
  }

  /** Returns how far a time is ahead of the node's clock, which may differ from the device's. */
  public Future<Long> aheadOfNodeMs(long timeMs) {
    return confirmTime()
        .otherwiseEmpty()
        .map(done -> transport.confirmedClock().aheadOfNodeMs(timeMs));
  }

  /** Whether an HLC timestamp is not in the future, allowing for clock drift. */
  public boolean isDue(long hlc) {
    return Hlc.physicalMs(hlc) <= nowMs() + Limits.MAX_DRIFT_MS;
  }

  /**
   * Returns a signed time later than that of a replaced record, even one from a clock that was
   * ahead. A time further ahead than nodes accept is ignored, since any record supersedes it.
   */
  private long tsAfter(long replacedTs) {
    long ts = nextTs();
    boolean isFromWrongClock = replacedTs > ts + Limits.MAX_HLC_DISTANCE_MS + Limits.MAX_DRIFT_MS;
    return isFromWrongClock ? ts : Math.max(ts, replacedTs + 1);
  }

  /**
   * Like {@link #tsAfter}, for a message. Readers keep the one with the later time, however far
   * that is ahead.
   *
   * @throws RefusedException if a node would reject a later time
   */
  public long messageTsAfter(long replacedTs) {
    long aheadMs = replacedTs - nowMs();
    if (aheadMs > MAX_POSTDATING_MS) {
      throw new RefusedException(
          RefusedException.Reason.CONFLICT,
          "this would replace a change that is dated "
              + aheadMs / 1_000
              + " seconds ahead of the node's clock; try again then");
    }
    return tsAfter(replacedTs);
  }

  /**
   * Returns unique times, since two messages with the same text and time would have the same id. A
   * last time far in the future dates from before a clock correction, and is ignored.
   */
  public long nextTs() {
    return lastTs.updateAndGet(last -> {
      long now = nowMs();
      boolean isAhead = last >= now && last - now < Limits.REQUEST_WINDOW_MS / 2;
      return isAhead ? last + 1 : now;
    });
  }
}
