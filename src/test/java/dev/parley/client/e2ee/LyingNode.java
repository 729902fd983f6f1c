package dev.parley.client.e2ee;

import static dev.parley.Wait.await;

import dev.parley.client.ClientTestNode;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/// A node that changes the answers of an honest one.
public final class LyingNode implements AutoCloseable {

  private final Vertx vertx = Vertx.vertx();
  private final ClientTestNode honest;
  private final HttpClient client = vertx.createHttpClient();
  private final HttpServer server;

  /// By the end of the path.
  private final Map<String, UnaryOperator<JsonObject>> lies = new ConcurrentHashMap<>();

  private final Map<String, UnaryOperator<byte[]>> wrongBytes = new ConcurrentHashMap<>();

  private final Map<String, Boolean> hidden = new ConcurrentHashMap<>();

  private final Map<String, JsonObject> invented = new ConcurrentHashMap<>();

  private final Map<String, JsonObject> conflicts = new ConcurrentHashMap<>();

  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  private final List<String> requests = new CopyOnWriteArrayList<>();

  public LyingNode(ClientTestNode honest) {
    this.honest = honest;
    server =
        await(
            vertx
                .createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> pass(request, body)))
                .listen(0, "127.0.0.1"));
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  /// Changes all answers to the reads of a path.
  public void change(String path, UnaryOperator<JsonObject> lie) {
    lies.put(path, lie);
  }

  /// The same for answers that are not JSON.
  public void changeBytes(String path, UnaryOperator<byte[]> lie) {
    wrongBytes.put(path, lie);
  }

  /// Answers the requests for a path without asking the honest node.
  public void answer(String path, JsonObject answer) {
    invented.put(path, answer);
  }

  /// Claims that there is nothing at a path.
  void hide(String path) {
    hidden.put(path, true);
  }

  /// Answers the requests for a path with a server error.
  public void fail(String path) {
    failing.add(path);
  }

  /// Answers the next POST to a path with 409 and this problem.
  public void refuseOnce(String path, JsonObject problem) {
    conflicts.put(path, problem);
  }

  /// The paths of the requests so far; a test may clear the list.
  public List<String> requests() {
    return requests;
  }

  public void tellTheTruth() {
    lies.clear();
    wrongBytes.clear();
    hidden.clear();
    invented.clear();
    failing.clear();
  }

  private void pass(HttpServerRequest request, Buffer body) {
    requests.add(request.path());
    if (request.method().name().equals("POST") && conflicts.containsKey(request.path())) {
      request.response().setStatusCode(409).end(conflicts.remove(request.path()).encode());
      return;
    }
    if (failing.contains(request.path())) {
      request.response().setStatusCode(503).end(JsonObject.of("code", "unavailable").encode());
      return;
    }
    if (invented.containsKey(request.path())) {
      request.response().end(invented.get(request.path()).encode());
      return;
    }
    if (hidden.containsKey(request.path())) {
      JsonObject notFound = new JsonObject().put("code", "not_found").put("detail", "nothing");
      request.response().setStatusCode(404).end(notFound.encode());
      return;
    }
    client
        .request(request.method(), honest.url().getPort(), "127.0.0.1", request.uri())
        .compose((HttpClientRequest out) -> {
          request.headers().remove("Host");
          out.headers().addAll(request.headers());
          return out.send(body);
        })
        .compose(answer ->
            answer
                .body()
                .onSuccess(content ->
                    request
                        .response()
                        .setStatusCode(answer.statusCode())
                        .putHeader("X-Date", Objects.toString(answer.getHeader("X-Date"), ""))
                        .end(lie(request, content))));
  }

  private Buffer lie(HttpServerRequest request, Buffer content) {
    if (wrongBytes.containsKey(request.path())) {
      return Buffer.buffer(wrongBytes.get(request.path()).apply(content.getBytes()));
    }
    UnaryOperator<JsonObject> lie = lies.get(request.path());
    boolean applies =
        lie != null
            && (request.method().name().equals("GET") || request.path().equals("/identities"));
    return applies ? lie.apply(new JsonObject(content)).toBuffer() : content;
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
