package dev.parley.node;

import static dev.parley.Wait.await;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// A load balancer that sends each request to the next node, and never repeats one.
public final class RoundRobinProxy implements AutoCloseable {

  /// The status and path of each response that is an error.
  final Queue<String> errors = new ConcurrentLinkedQueue<>();

  /// The header `X-Written` of each request that has it.
  final Queue<String> written = new ConcurrentLinkedQueue<>();

  private final HttpClient client;
  private final HttpServer server;
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicInteger nextStatus = new AtomicInteger();
  private final AtomicBoolean losesNextAnswer = new AtomicBoolean();
  private final Queue<HttpConnection> streams = new ConcurrentLinkedQueue<>();
  private volatile List<Integer> ports;

  public RoundRobinProxy(Vertx vertx, Parley... nodes) {
    use(nodes);
    client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(32));
    server = await(vertx.createHttpServer().requestHandler(this::pass).listen(0, "127.0.0.1"));
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  void use(Parley... nodes) {
    ports = List.of(nodes).stream().map(Parley::httpPort).toList();
  }

  /// Answers the next request itself, as if its node were gone.
  void failNext(int status) {
    nextStatus.set(status);
  }

  /// Breaks the connection after a node has done the next write.
  void loseNextAnswer() {
    losesNextAnswer.set(true);
  }

  void breakStreams() {
    while (!streams.isEmpty()) {
      await(streams.remove().close());
    }
  }

  private void pass(HttpServerRequest request) {
    int status = nextStatus.getAndSet(0);
    if (status != 0) {
      request.response().setStatusCode(status).end("no node");
      return;
    }
    if (request.headers().contains("X-Written")) {
      written.add(request.getHeader("X-Written"));
    }
    List<Integer> now = ports;
    int port = now.get(turn.getAndIncrement() % now.size());
    request
        .body()
        .compose(body ->
            client
                .request(request.method(), port, "127.0.0.1", request.uri())
                .compose(passed -> {
                  passed.headers().addAll(request.headers());
                  return body.length() == 0 ? passed.send() : passed.send(body);
                }))
        .onSuccess(answer -> answer(request, answer))
        .onFailure(_ -> request.response().setStatusCode(502).end());
  }

  private void answer(HttpServerRequest request, HttpClientResponse answer) {
    if (request.method() != HttpMethod.GET && losesNextAnswer.getAndSet(false)) {
      request.connection().close();
      return;
    }
    if (answer.statusCode() >= 400) {
      errors.add(answer.statusCode() + " " + request.path());
    }
    if (request.path().equals("/events")) {
      streams.add(request.connection());
      answer.exceptionHandler(_ -> request.connection().close());
      request.response().closeHandler(_ -> answer.request().reset());
    }
    request.response().setStatusCode(answer.statusCode()).headers().addAll(answer.headers());
    // A client of HTTP/2 resets a stream that has hop-by-hop headers.
    request.response().headers().remove(HttpHeaders.CONNECTION);
    request.response().headers().remove(HttpHeaders.TRANSFER_ENCODING);
    request.response().send(answer);
  }

  @Override
  public void close() {
    await(server.close());
    await(client.close());
  }
}
