package dev.parley.client;

import static dev.parley.Wait.await;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Passes requests on to a node. It can lose the answers to writes, which the node has done. */
public final class LossyProxy {

  /** These use POST, but only read. */
  private static final Set<String> QUERIES = Set.of("/identities", "/compare");

  private final URI node;
  private final HttpClient client;
  private final HttpServer server;
  private final AtomicReference<Runnable> afterLostWrite = new AtomicReference<>();
  private final AtomicReference<Runnable> afterLostAnswer = new AtomicReference<>();
  private final Map<String, Supplier<Future<?>>> beforeAnswer = new ConcurrentHashMap<>();
  private volatile BiFunction<String, Buffer, Future<?>> gate =
      (path, body) -> Future.succeededFuture();
  private volatile boolean losing;
  private volatile boolean losingLookups;

  public LossyProxy(Vertx vertx, URI node) {
    this.node = node;
    client = vertx.createHttpClient();
    server = await(vertx.createHttpServer().requestHandler(this::pass).listen(0, "127.0.0.1"));
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  public void loseAnswers() {
    losing = true;
  }

  /** Loses the answers that say whether the node has a record. */
  public void loseLookups() {
    losingLookups = true;
  }

  /** Loses the next write before it reaches the node, and then runs a task. */
  public void loseNextWrite(Runnable then) {
    afterLostWrite.set(then);
  }

  /** Loses the answer to the next write, and then runs a task. */
  public void loseNextAnswer(Runnable then) {
    afterLostAnswer.set(then);
  }

  /** Holds the next answer for a path back until a task is done. */
  public void beforeNextAnswer(String path, Supplier<Future<?>> task) {
    beforeAnswer.put(path, task);
  }

  /** Holds the matching requests back, before they reach the node, until a future completes. */
  public void hold(BiPredicate<String, Buffer> pathAndBody, Future<?> until) {
    gate = (path, body) -> pathAndBody.test(path, body) ? until : Future.succeededFuture();
  }

  private Future<?> runTask(String path) {
    Supplier<Future<?>> task = beforeAnswer.remove(path);
    return task == null ? Future.succeededFuture() : task.get();
  }

  private static boolean loses(HttpServerRequest request, AtomicReference<Runnable> next) {
    Runnable then = request.method() == HttpMethod.GET ? null : next.getAndSet(null);
    if (then != null) {
      then.run();
      request.connection().close();
    }
    return then != null;
  }

  private void pass(HttpServerRequest request) {
    if (loses(request, afterLostWrite)) {
      return;
    }
    request
        .body()
        .compose(body -> gate.apply(request.path(), body).map(body))
        .compose(body ->
            client
                .request(request.method(), node.getPort(), node.getHost(), request.uri())
                .compose(passed -> {
                  passed.headers().addAll(request.headers());
                  return passed.send(body);
                }))
        .compose(answer ->
            answer
                .body()
                .eventually(() -> runTask(request.path()))
                .onSuccess(body -> answer(request, answer, body)));
  }

  private void answer(HttpServerRequest request, HttpClientResponse answer, Buffer body) {
    if (loses(request, afterLostAnswer)) {
      return;
    }
    if (losingLookups && request.path().startsWith("/records/")
        || losing && request.method() != HttpMethod.GET && !QUERIES.contains(request.path())) {
      request.connection().close();
      return;
    }
    request.response().setStatusCode(answer.statusCode()).headers().addAll(answer.headers());
    request.response().end(body);
  }
}
