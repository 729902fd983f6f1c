package dev.parley.node.http.server;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.netty.Buffers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A request that [RequestPipeline] has admitted, with its whole body. It names no user: only
/// authentication adds one. Immutable.
public class HttpCall {

  private static final CharSequence JSON = HttpHeaders.createOptimized("application/json");

  private static final CharSequence BINARY = HttpHeaders.createOptimized(BodyReader.BINARY);

  private final HttpExchange exchange;
  private final Endpoint endpoint;
  private final @Nullable String parameter;
  private final byte[] body;

  public HttpCall(
      HttpExchange exchange, Endpoint endpoint, @Nullable String parameter, byte[] body) {
    this.exchange = exchange;
    this.endpoint = endpoint;
    this.parameter = parameter;
    this.body = body;
  }

  public HttpExchange exchange() {
    return exchange;
  }

  public Endpoint endpoint() {
    return endpoint;
  }

  public byte[] body() {
    return body;
  }

  /// The decoded parameter of the path.
  public @Nullable String parameter() {
    return parameter;
  }

  public String requireParameter() {
    return requireNonNull(parameter, "the path has no parameter");
  }

  public HttpServerRequest request() {
    return exchange.request();
  }

  public RoutingContext routing() {
    return exchange.routed().routing();
  }

  public HttpServerResponse response() {
    return exchange.response();
  }

  /// The BLAKE3 hash of the body, which a request's signature covers.
  public Hash bodyHash() {
    Hash known = exchange.bodyHash();
    return known == null ? Hash.of(Blake3.hash(body)) : known;
  }

  public Address addressParameter(String field) {
    return parameter(field, Address::parse);
  }

  public Hash chatParameter() {
    return hashParameter("chat_id");
  }

  public Hash hashParameter(String field) {
    return parameter(field, Hash::parse);
  }

  private <T> T parameter(String field, Function<String, T> parser) {
    try {
      return parser.apply(parameter);
    } catch (MalformedException malformed) {
      throw HttpError.invalid(field, malformed.reason());
    }
  }

  /// Parses the query string, and throws as [#validateQuery] does.
  public QueryParameters query() {
    return new QueryParameters(request().query(), endpoint.query());
  }

  /// Throws an [HttpError] if a query parameter is unknown, repeated or wrongly escaped.
  public void validateQuery() {
    query();
  }

  /// Validates the query and the value of `wait`. For handlers that read the value only when they
  /// respond, which is too late to refuse the request.
  public void validateWaitParameter() {
    query().waitUntil();
  }

  /// Runs a later step of the work, and responds with an error if it throws.
  public void run(Runnable step) {
    exchange.run(step);
  }

  /// Continues with the result of a future, or responds with its failure.
  public <T> void then(Future<T> future, Consumer<T> next) {
    future.onComplete(result -> {
      if (result.succeeded()) {
        run(() -> next.accept(result.result()));
      } else {
        exchange.fail(exchange.errorFor(result.cause()));
      }
    });
  }

  /// Responds with JSON that no other call uses.
  public void answer(int status, JsonWriter json) {
    response().putHeader(HttpHeaders.CONTENT_TYPE, JSON);
    response().putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    byte[] content = json.toBytes();
    if (ResponseCompressor.isWorthCompressing(content) && !endpoint.mixesSecrets()) {
      content = exchange.compress(content);
    }
    end(status, Buffers.wrap(content));
  }

  /// Responds with encrypted bytes, which no compression would shorten.
  public void answer(Bytes content) {
    response().putHeader(HttpHeaders.CONTENT_TYPE, BINARY);
    response().putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    end(200, Buffers.wrap(content.view()));
  }

  /// Responds with 204.
  public void answerNothing() {
    response().putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
    end(204, null);
  }

  /// Responds with an error whose JSON has additional fields.
  public void refuse(HttpError error, JsonWriter problem) {
    exchange.fail(error, problem);
  }

  /// Responds with a body. The caller has already set the headers.
  public void end(int status, @Nullable Buffer content) {
    exchange.end(status, content);
  }
}
