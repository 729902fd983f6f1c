package org.example.app;

import dev.parley.host.ChatHost;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A school's portal, whose login is also the login of its chat.
public final class Portal {

  private Portal() {}

  /// Starts the portal. The arguments are its port and its data directory.
  public static void main(String[] args) throws IOException {
    if (args.length != 2) {
      System.err.println("Usage: Portal PORT DATA_DIRECTORY");
      System.exit(2);
    }
    Vertx vertx = Vertx.vertx();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    try {
      start(vertx, Integer.parseInt(args[0]), Files.createDirectories(Path.of(args[1])));
    } catch (Exception e) {
      // The threads of Vert.x would keep the process alive.
      vertx.close().await();
      throw e;
    }
  }

  /// Runs on the main thread, which may block, unlike an event loop.
  private static void start(Vertx vertx, int port, Path data) throws IOException {
    JsonObject settings =
        new JsonObject()
            .put("data", data.resolve("chat").toString())
            .put("access", "private")
            // No group "General": all groups come from the school's table.
            .put("first_group", "")
            // A single instance needs no port for peers.
            .put("roles", JsonArray.of("store", "http"))
            // A free port on loopback, which only ChatHost uses.
            .put("http", JsonObject.of("host", "127.0.0.1", "port", 0))
            // The portal listens on loopback, so other machines reach it only through a proxy.
            .put("http.trust_forwarded_for", true);
    Parley node = Parley.create(vertx, ParleyOptions.fromJson(settings)).await();
    byte[] secret = ChatSecret.load(data.resolve("secret"));
    ChatHost host = ChatHost.create(vertx, node, secret, School.NAME).await();

    for (School.User user : School.USERS) {
      host.put(user.id(), user.name()).await();
    }
    for (School.SchoolClass course : School.CLASSES) {
      host.group(course.id(), course.title(), course.members()).await();
    }

    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(new Routes(host, new Logins()).router(vertx))
            .listen(port, "127.0.0.1")
            .await();

    System.out.println("Open http://127.0.0.1:" + server.actualPort() + "/");
    for (School.User user : School.USERS) {
      System.out.printf("  user %-7s password %-8s %s%n", user.login(), user.password(), user.name());
    }
  }
}
