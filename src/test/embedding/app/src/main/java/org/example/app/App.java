package org.example.app;

import dev.parley.node.ParleyOptions;
import dev.parley.rxjava3.Parley;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Single;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.rxjava3.core.Vertx;
import io.vertx.rxjava3.core.http.HttpServer;
import io.vertx.rxjava3.ext.web.Router;
import java.net.URI;
import org.example.bot.EchoBot;

/** A web application with a page of its own, a node at {@code /chat/}, and a bot. */
public final class App {

  private App() {}

  /** Listens on the port that is the first argument, and keeps the node's data in {@code data}. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    JsonObject settings =
        new JsonObject()
            // The server below listens on loopback. Without this line, the node would be private.
            .put("access", "local")
            .put("roles", JsonArray.of("store", "http"))
            .put("http", JsonObject.of("listen", false));

    Parley.create(vertx, ParleyOptions.fromJson(settings))
        .flatMap(node -> serve(vertx, node, Integer.parseInt(args[0])))
        .map(server -> URI.create("http://127.0.0.1:" + server.actualPort() + "/chat/"))
        .doOnSuccess(chat -> System.out.println("Open " + chat))
        .flatMapCompletable(chat -> EchoBot.run(vertx, chat))
        .onErrorResumeNext(failure -> vertx.close().andThen(Completable.error(failure)))
        .blockingAwait();
  }

  private static Single<HttpServer> serve(Vertx vertx, Parley node, int port) {
    Router router = Router.router(vertx);
    // Without this, vertx-web logs a stack trace for each request with an invalid path.
    router.errorHandler(400, context -> context.response().setStatusCode(400).end());
    router.get("/").handler(context -> context.end("The chat is at /chat/"));
    router.route("/chat/*").subRouter(node.router());
    return vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1");
  }
}
