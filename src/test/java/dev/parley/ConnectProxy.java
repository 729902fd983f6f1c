package dev.parley;

import static dev.parley.Wait.await;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP proxy that wants a password, and knows a name that DNS does not know.
public final class ConnectProxy {

  /// The proxy finds this name at 127.0.0.1, and refuses all others.
  public static final String NAME = "chat.invalid";

  public static final String LOGIN = "ann:s%40cret";

  private static final String AUTHORIZATION =
      "Basic " + Base64.getEncoder().encodeToString("ann:s@cret".getBytes(StandardCharsets.UTF_8));

  private final List<String> tunnels = new CopyOnWriteArrayList<>();
  private final NetClient client;
  private final int port;

  /// It ends with its Vert.x.
  public ConnectProxy(Vertx vertx) {
    client = vertx.createNetClient();
    port =
        await(vertx.createHttpServer().requestHandler(this::connect).listen(0, "127.0.0.1"))
            .actualPort();
  }

  /// The value for HTTPS_PROXY; the login may be empty.
  public String url(String login) {
    return "http://" + (login.isEmpty() ? "" : login + "@") + "127.0.0.1:" + port;
  }

  /// The targets of the tunnels that it has opened.
  public List<String> tunnels() {
    return tunnels;
  }

  private void connect(HttpServerRequest request) {
    String[] target = request.uri().split(":");
    if (!AUTHORIZATION.equals(request.getHeader("Proxy-Authorization"))) {
      request.response().putHeader("Proxy-Authenticate", "Basic realm=\"test\"");
      request.response().setStatusCode(407).end("Who are you?");
    } else if (!target[0].equals(NAME)) {
      request.response().setStatusCode(403).end("Not there.");
    } else {
      tunnels.add(request.uri());
      request.pause();
      client
          .connect(Integer.parseInt(target[1]), "127.0.0.1")
          .compose(server ->
              request
                  .toNetSocket()
                  .compose(near -> Future.join(near.pipeTo(server), server.pipeTo(near))));
    }
  }
}
