package dev.parley.node.http;

import static dev.parley.Wait.await;

import dev.parley.OptionsEditor;
import dev.parley.base.Backoff;
import dev.parley.crypto.SelfSigned;
import dev.parley.node.push.PushNetwork;
import dev.parley.node.push.PushOptions;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PfxOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A push service on this machine, to which the name of a public one leads.
final class LocalPushService implements AutoCloseable {

  static final String HOST = "push.example.org";

  /// The same service under a name of Apple.
  static final String APPLE = "web.push.apple.com";

  /// What came.
  record Notification(String path, MultiMap headers, int length) {}

  final Queue<Notification> notifications = new ConcurrentLinkedQueue<>();

  /// The statuses of the next responses, each with Apple's form of a reason.
  final Queue<Integer> failures = new ConcurrentLinkedQueue<>();

  /// Path of a subscription that has ended.
  static final String GONE = "/gone";

  /// Path that leads to another one.
  static final String REDIRECT = "/redirect";

  private final Vertx vertx = Vertx.vertx();
  private final PfxOptions certificate;
  private final HttpServer server;

  LocalPushService(Path directory) throws Exception {
    this(directory, "127.0.0.1");
  }

  LocalPushService(Path directory, String ip) throws Exception {
    certificate =
        new PfxOptions()
            .setPath(SelfSigned.in(directory, "dns:" + HOST + ",dns:" + APPLE).toString())
            .setPassword(SelfSigned.PASSWORD);
    server =
        await(
            vertx
                .createHttpServer(
                    new HttpServerOptions().setSsl(true).setKeyCertOptions(certificate))
                .requestHandler(this::take)
                .listen(0, ip));
  }

  private void take(HttpServerRequest request) {
    request
        .body()
        .onSuccess(body -> {
          notifications.add(new Notification(request.path(), request.headers(), body.length()));
          Integer failure = failures.poll();
          if (failure != null) {
            request
                .response()
                .setStatusCode(failure)
                .end("{\"reason\":\"BadJwtToken\"}\n\u001b" + "x".repeat(10_000));
            return;
          }
          int status =
              switch (request.path()) {
                case GONE -> 410;
                case REDIRECT -> 307;
                default -> 201;
              };
          request.response().putHeader("Location", "https://" + HOST + "/elsewhere");
          request.response().setStatusCode(status).end();
        });
  }

  /// Options with which a node reaches it, and does not wait.
  PushOptions options(Path directory) {
    return OptionsEditor.with(
        PushOptions.DEFAULT
            .withDirectory(directory)
            .withServices(List.of(HOST), "mailto:operator@example.org"),
        "delay",
        Duration.ofMillis(50),
        "retry",
        new Backoff(20, 100),
        "network",
        network());
  }

  PushNetwork network() {
    return new PushNetwork(
        // The service listens at only one of them.
        _ -> new InetAddress[] {ip("::1"), ip("127.0.0.1")},
        _ -> true,
        server.actualPort(),
        certificate);
  }

  private static InetAddress ip(String address) throws UnknownHostException {
    return InetAddress.getByName(address);
  }

  long count(String path) {
    return notifications.stream().filter(one -> one.path().equals(path)).count();
  }

  @Override
  public void close() {
    await(vertx.close());
  }
}
