package dev.parley.client;

import static dev.parley.client.TestNode.await;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;

/** Passes requests on to a node. It can lose the answers to writes, which the node has done. */
final class LossyProxy {

  private final URI node;
  private final HttpClient client;
  private final HttpServer server;
  private volatile boolean losing;

  LossyProxy(Vertx vertx, URI node) {
    this.node = node;
    client = vertx.createHttpClient();
    server = await(vertx.createHttpServer().requestHandler(this::pass).listen(0, "127.0.0.1"));
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  void loseAnswers() {
    losing = true;
  }

  private void pass(HttpServerRequest request) {
    request
        .body()
        .compose(
            body ->
                client
                    .request(request.method(), node.getPort(), node.getHost(), request.uri())
                    .compose(
                        passed -> {
                          passed.headers().addAll(request.headers());
                          return passed.send(body);
                        }))
        .compose(answer -> answer.body().onSuccess(body -> answer(request, answer, body)));
  }

  private void answer(HttpServerRequest request, HttpClientResponse answer, Buffer body) {
    if (losing && request.method() != HttpMethod.GET) {
      request.connection().close();
      return;
    }
    request.response().setStatusCode(answer.statusCode()).headers().addAll(answer.headers());
    request.response().end(body);
  }
}
