package dev.parley.client.http;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.RefusedException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.RequestLoop.Request;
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
import org.jspecify.annotations.Nullable;

/// The signing step of the send path: signs one user's requests with a [RequestSigner], and sends
/// them through the [HttpTransport], with clock skew correction. [RequestLoop] does the immediate
/// retries and the failover, and [Retries] the backoff.
///
/// A signature is bound to a node, so a failover signs again. A record keeps its signed time and
/// therefore its id, which makes retries idempotent. Thread-safe; signing and parsing run off the
/// event loop.
public final class SignedRequests {

  private static final byte[] NO_BODY = new byte[0];

  /// The throttle for typing indicators. It exceeds the nodes' minimum interval, since signing
  /// happens shortly after the call.
  private static final long SIGNAL_INTERVAL_MS = Signal.INTERVAL_MS + 1_000;

  /// The largest skew at which nodes accept the device's own time, with a margin for transit.
  private static final Duration MAX_AGREEING_SKEW = Duration.ofSeconds(20);

  /// How far a message is postdated to supersede another. Nodes reject a time much further ahead.
  private static final long MAX_POSTDATING_MS = 25_000;

  private record Outgoing(Signed signed, byte @Nullable [] body) {}

  private final ClientOptions options;
  private final SigningKey key;
  private final HttpTransport transport;
  private final NodeList nodes;
  private final Map<URI, NodeInfo> descriptions;
  private final AtomicLong lastTs = new AtomicLong();
  private final AtomicLong lastSignalMs = new AtomicLong();

  /// The offset that is added to this machine's clock, for each node that has refused its time.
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

  /// Returns an instance on the same connections that signs with another key, such as an invite
  /// link's. Both instances share the clock correction.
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

  /// Returns the read-your-writes tokens of the user's latest writes; empty for none.
  public String writeTokens() {
    return transport.writeTokens(address());
  }

  /// Restores the tokens that [#writeTokens] returned in an earlier process, unless they have
  /// expired.
  public void restoreWriteTokens(String tokens, long savedMs) {
    if (Math.abs(nowMs() - savedMs) <= HttpTransport.WRITE_LIFETIME_MS) {
      transport.addWriteTokens(address(), tokens);
    }
  }

  /// Makes later requests wait until their node has an op that was seen as an event.
  public void addSeenOp(Hash op) {
    transport.addSeenOp(op);
  }

  public Future<NodeInfo> node() {
    return read(withNodeInfo(Future::succeededFuture));
  }

  public Future<JsonObject> status() {
    return read(statusRequest());
  }

  /// Sends `GET /node` to one node, without backoff or failover.
  public Future<JsonObject> status(URI node) {
    return atNode(node, statusRequest());
  }

  private Request<JsonObject> statusRequest() {
    return Request.of(node ->
        transport.send(node, "GET", "/node", null, null).map(json -> nodes.described(node, json)));
  }

  /// Returns a node's description, which is fetched once and then cached.
  private Future<NodeInfo> describe(URI node) {
    NodeInfo cached = descriptions.get(node);
    if (cached != null) {
      return Future.succeededFuture(cached);
    }
    return status(node)
        .map(json -> {
          NodeInfo info = nodes.checked(node, ResponseReader.read(json, ResponseReader::node));
          descriptions.put(node, info);
          return info;
        });
  }

  /// Returns a request for local work that needs only the description of a node.
  private <T> Request<T> withNodeInfo(Function<NodeInfo, Future<T>> work) {
    return new Request<>(this::describe, node -> describe(node).compose(work), (_, _) -> false);
  }

  /// Sends a GET. All parsers run on a worker thread.
  public <T> Future<T> get(String path, Function<JsonObject, T> parser) {
    return read(getRequest(path, parser));
  }

  /// Probes with a cheap signed read, without backoff, whether a node currently serves the user.
  public Future<Boolean> isServed() {
    return atAnyNode(getRequest("/identity/" + address(), _ -> true))
        .otherwise(failure -> failure instanceof ApiException && !Retries.isTemporary(failure));
  }

  private <T> Request<T> getRequest(String path, Function<JsonObject, T> parser) {
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.request("GET", path, nowMs(), NO_BODY), null);
    return request(new Attempts(), "GET", path, signing, parser);
  }

  /// Sends a POST without records of the user, which is safe to repeat.
  public <T> Future<T> query(String path, JsonObject body, Function<JsonObject, T> parser) {
    byte[] bytes = utf8(body);
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.request("POST", path, nowMs(), bytes), bytes);
    return read(request(new Attempts(), "POST", path, signing, parser));
  }

  /// Downloads a file's piece list or one piece, with failover but no backoff.
  ///
  /// @param isRight verifies the bytes on a worker thread; a mismatch is treated as a fault of the
  ///   node
  public Future<byte[]> getBytes(String path, Predicate<byte[]> isRight) {
    return atAnyNode(
        transfer("GET", path, null)
            .compose((node, bytes) -> compute(() -> checked(node, bytes, isRight))));
  }

  private static byte[] checked(URI node, byte[] bytes, Predicate<byte[]> isRight) {
    if (!isRight.test(bytes)) {
      throw new UntrustedResponseException(node + " has sent bytes that are not those of the file");
    }
    return bytes;
  }

  /// Uploads a file's piece list or one piece to the current node, without failover.
  public Future<Void> putBytes(String path, byte[] body) {
    return atNode(nodes.current(), transfer("PUT", path, body)).mapEmpty();
  }

  private Request<byte[]> transfer(String method, String path, byte @Nullable [] body) {
    return signed((node, author) ->
        compute(() -> author.request(method, path, nowMs(), body == null ? NO_BODY : body))
            .compose(signed -> transport.transfer(node, method, path, signed, body)));
  }

  /// Sends a typing indicator to the current node, without failover. Calls are throttled.
  public Future<Void> signal(String path, Function<Signed, Signal> content) {
    long now = nowMs();
    long last = lastSignalMs.get();
    if (Math.abs(now - last) < SIGNAL_INTERVAL_MS || !lastSignalMs.compareAndSet(last, now)) {
      return Future.succeededFuture();
    }
    Function<RequestSigner, Outgoing> signing =
        author -> new Outgoing(author.signal(nowMs(), content), utf8(new JsonObject()));
    Request<JsonObject> request = request(new Attempts(), "POST", path, signing, json -> json);
    return atNode(nodes.current(), request).mapEmpty();
  }

  /// Opens a stream of events at one of the nodes.
  ///
  /// @param held how long a proxy may hold the response back, in addition to the usual timeout
  public Future<HttpClientResponse> open(URI node, String path, Duration held) {
    return atNode(node, signed((_, author) -> open(node, author, path, held)));
  }

  private Future<HttpClientResponse> open(
      URI node, RequestSigner author, String path, Duration held) {
    long correctionMs = corrections.getOrDefault(node, Duration.ZERO).toMillis();
    return compute(
            () -> author.request("GET", path, options.clock().millis() + correctionMs, NO_BODY))
        .compose(signed -> transport.open(node, path, signed, correctionMs, held));
  }

  /// Signs a record and sends it. The headers of the request have the signature of the record.
  ///
  /// @param content makes the record from its author, time and signature
  /// @param parser gets the response, and the record as it was sent
  public <R extends SignedRecord, T> Future<T> write(
      String method,
      String path,
      Function<Signed, R> content,
      @Nullable JsonObject body,
      BiFunction<JsonObject, R, T> parser) {
    return write(method, path, 0, content, body, parser);
  }

  /// Signs and sends a record that supersedes another.
  ///
  /// @param replacedTs the signed time of that record; the new one is signed later
  public <R extends SignedRecord, T> Future<T> write(
      String method,
      String path,
      long replacedTs,
      Function<Signed, R> content,
      @Nullable JsonObject body,
      BiFunction<JsonObject, R, T> parser) {
    return write(method, path, () -> tsAfter(replacedTs), content, _ -> {}, body, parser);
  }

  /// Signs and sends a record with a custom source of the signed time, and reports each signed
  /// attempt.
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
          long ts;
          if (before == null) {
            ts = time.getAsLong();
          } else if (attempts.mayRenew()) {
            attempts.reset();
            ts = time.getAsLong();
          } else {
            ts = before.signed().originTs();
          }
          R record = author.record(ts, content);
          onSigned.accept(record);
          last.set(record);
          return new Outgoing(record.signed(), bytes);
        };
    Request<T> request =
        request(attempts, method, path, signing, json -> parser.apply(json, last.get()));
    return retries()
        .write(() -> atAnyNode(request), attempts::mayRenew)
        .recover(failure ->
            attempts.fail(
                () -> requireNonNull(last.get()).key(),
                () -> requireNonNull(last.get()).signed().originTs(),
                failure));
  }

  /// Signs a record that [#post] will send, with a time that no other record has.
  public <R extends SignedRecord> Future<R> sign(Function<Signed, R> content) {
    return sign(this::nextTs, content);
  }

  /// Signs a record with the device's own time; see [#requireOwnTime].
  public <R extends SignedRecord> Future<R> signWithOwnTime(Function<Signed, R> content) {
    return requireOwnTime().compose(_ -> sign(options.clock()::millis, content));
  }

  private <R extends SignedRecord> Future<R> sign(LongSupplier time, Function<Signed, R> content) {
    return read(
        withNodeInfo(info -> compute(() -> author(info).record(time.getAsLong(), content))));
  }

  /// Sends signed records in the body of a POST, which is signed as a request.
  ///
  /// @param first the id of the first record
  /// @param body makes the body for the node that the author signs for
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

  private <T> Request<T> request(
      Attempts attempts,
      String method,
      String path,
      Function<RequestSigner, Outgoing> signing,
      Function<JsonObject, T> parser) {
    return signed((node, author) ->
        compute(() -> signing.apply(author))
            .compose(request ->
                transport
                    .send(node, method, path, request.signed(), request.body())
                    .compose(json -> compute(() -> ResponseReader.read(json, parser)))
                    .onFailure(failure -> attempts.failed(node, failure))));
  }

  private <T> Future<T> read(Request<T> request) {
    return retries().read(() -> atAnyNode(request));
  }

  private Retries retries() {
    return new Retries(this, options.retry());
  }

  private <T> Future<T> atAnyNode(Request<T> request) {
    return RequestLoop.atAnyNode(nodes, request);
  }

  private <T> Future<T> atNode(URI node, Request<T> request) {
    return RequestLoop.atNode(nodes, node, request);
  }

  /// Returns a request that is signed anew for each attempt.
  private <T> Request<T> signed(BiFunction<URI, RequestSigner, Future<T>> signAndSend) {
    Function<URI, Future<T>> send =
        node ->
            describe(node)
                .compose(info -> signAndSend.apply(node, author(info)))
                .andThen(result -> {
                  if (result.succeeded()) {
                    nodes.answered();
                  }
                });
    return new Request<>(this::prepareSigning, send, this::tryCorrect);
  }

  private Future<?> prepareSigning(URI node) {
    // Waits for the persisted state, which has the previous process's read-your-writes tokens.
    Future<?> loaded = nodes.loaded().isComplete() ? Future.succeededFuture() : nodes.loaded();
    return describe(node).compose(_ -> loaded);
  }

  /// Discards a node's cached peer id, or adopts its clock, if the refusal calls for that.
  ///
  /// @return whether a new signature may now be accepted
  private boolean tryCorrect(URI node, ApiException refusal) {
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

  /// Runs signing and verifying on a worker thread, as they would block the event loop.
  public <T> Future<T> compute(Callable<T> work) {
    return transport.compute(work);
  }

  public static String page(int limit, @Nullable String after) {
    return "?limit=" + limit + (after == null ? "" : "&after=" + after);
  }

  /// Completes after a delay, or when the client is closed.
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

  /// Returns the corrected time, for all that is signed or compared with a signed time.
  public long nowMs() {
    return nowMsAt(nodes.current());
  }

  private long nowMsAt(URI node) {
    return options.clock().millis() + corrections.getOrDefault(node, Duration.ZERO).toMillis();
  }

  /// Fails unless the node accepts the device's own time. A node must not date a record that ends a
  /// role, or erases what came before it.
  public Future<Void> requireOwnTime() {
    // Asks again before it refuses, since a clock may have been set meanwhile.
    Future<?> compared = clocksAgree() ? Future.succeededFuture() : status(nodes.current());
    return compared.compose(
        _ -> clocksAgree() ? Future.succeededFuture() : Future.failedFuture(wrongClock()));
  }

  private boolean clocksAgree() {
    return transport.confirmedClock().skew().abs().compareTo(MAX_AGREEING_SKEW) <= 0;
  }

  private ApiException wrongClock() {
    Duration skew = transport.confirmedClock().skew();
    return new ApiException(401, "stale_timestamp", "this needs a correct clock", List.of(), skew);
  }

  /// Returns the earlier of the device's own time and [#nowMs], which follows the node.
  public long earliestNowMs() {
    return Math.min(options.clock().millis(), nowMs());
  }

  /// Returns the time by which messages are erased. See [ConfirmedClock].
  public long confirmedNowMs() {
    return transport.confirmedClock().nowMs();
  }

  /// Asks the current node for its time, without retries, unless it has just responded.
  public Future<Void> confirmTime() {
    return transport.confirmedClock().isStale()
        ? transport.send(nodes.current(), "GET", "/node", null, null).mapEmpty()
        : Future.succeededFuture();
  }

  /// Returns how far a time is ahead of the node's clock, which may differ from the device's.
  public Future<Long> aheadOfNodeMs(long timeMs) {
    return confirmTime()
        .otherwiseEmpty()
        .map(_ -> transport.confirmedClock().aheadOfNodeMs(timeMs));
  }

  /// Whether an HLC timestamp is not in the future, allowing for clock drift.
  public boolean isDue(long hlc) {
    return Hlc.physicalMs(hlc) <= nowMs() + Limits.MAX_DRIFT_MS;
  }

  /// Returns a signed time later than that of a replaced record, even one from a clock that was
  /// ahead. A time further ahead than nodes accept is ignored, since any record supersedes it.
  private long tsAfter(long replacedTs) {
    long ts = nextTs();
    boolean isFromWrongClock = replacedTs > ts + Limits.MAX_HLC_DISTANCE_MS + Limits.MAX_DRIFT_MS;
    return isFromWrongClock ? ts : Math.max(ts, replacedTs + 1);
  }

  /// Like [#tsAfter], for a message. Readers keep the one with the later time, however far that is
  /// ahead.
  ///
  /// @throws RefusedException if a node would reject a later time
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

  /// Returns unique times, since two messages with the same text and time would have the same id. A
  /// last time far in the future dates from before a clock correction, and is ignored.
  public long nextTs() {
    return lastTs.updateAndGet(last -> {
      long now = nowMs();
      boolean isAhead = last >= now && last - now < Limits.REQUEST_WINDOW_MS / 2;
      return isAhead ? last + 1 : now;
    });
  }
}
