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

/// Passes requests on to a node. It can lose the answers to writes, which the node has done.
public final class LossyProxy {

  /// These use POST, but only read.
  private static final Set<String> QUERIES = Set.of("/identities", "/compare");

  /// How many more requests or answers are lost, and what happens after the last one.
  private record Loss(int left, Runnable then) {

    static final Loss NONE = new Loss(0, () -> {});

    Loss next() {
      return left > 1 ? new Loss(left - 1, then) : NONE;
    }
  }

  private final URI node;
  private final HttpClient client;
  private final HttpServer server;
  private final AtomicReference<Loss> lostWrites = new AtomicReference<>(Loss.NONE);
  private final AtomicReference<Loss> lostAnswers = new AtomicReference<>(Loss.NONE);
  private final Map<String, Supplier<Future<?>>> beforeAnswer = new ConcurrentHashMap<>();
  private volatile BiFunction<String, Buffer, Future<?>> gate = (_, _) -> Future.succeededFuture();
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

  /// Loses the answers that say whether the node has a record.
  public void loseLookups() {
    losingLookups = true;
  }

  /// Loses the next writes before they reach the node, and then runs a task.
  public void loseNextWrites(int count, Runnable then) {
    lostWrites.set(new Loss(count, then));
  }

  /// Loses the answers to the next writes, and then runs a task.
  public void loseNextAnswers(int count, Runnable then) {
    lostAnswers.set(new Loss(count, then));
  }

  /// Holds the next answer for a path back until a task is done.
  public void beforeNextAnswer(String path, Supplier<Future<?>> task) {
    beforeAnswer.put(path, task);
  }

  /// Holds the matching requests back, before they reach the node, until a future completes.
  public void hold(BiPredicate<String, Buffer> pathAndBody, Future<?> until) {
    gate = (path, body) -> pathAndBody.test(path, body) ? until : Future.succeededFuture();
  }

  private Future<?> runTask(String path) {
    Supplier<Future<?>> task = beforeAnswer.remove(path);
    return task == null ? Future.succeededFuture() : task.get();
  }

  private static boolean loses(HttpServerRequest request, AtomicReference<Loss> losses) {
    Loss loss = request.method() == HttpMethod.GET ? Loss.NONE : losses.getAndUpdate(Loss::next);
    if (loss.left() == 0) {
      return false;
    }
    if (loss.left() == 1) {
      loss.then().run();
    }
    request.connection().close();
    return true;
  }

  private void pass(HttpServerRequest request) {
    if (loses(request, lostWrites)) {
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
    if (loses(request, lostAnswers)) {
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
