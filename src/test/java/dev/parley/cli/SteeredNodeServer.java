package dev.parley.cli;

import dev.parley.shell.Logging;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the nodes of the web client's tests: a {@link SteeredNode} for each TCP connection. The
 * first line says how far its clock is ahead, and the second has its settings as JSON.
 */
final class SteeredNodeServer {

  private SteeredNodeServer() {}

  /** Prints its port, and ends with its input. */
  public static void main(String[] arguments) throws IOException {
    Logging.configure("info", false);
    ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    new Thread(() -> serveNext(server)).start();
    System.out.println(server.getLocalPort());
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }

  private static void serveNext(ServerSocket server) {
    try (Socket socket = server.accept()) {
      new Thread(() -> serveNext(server)).start();
      BufferedReader input =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      long aheadMs = Long.parseLong(input.readLine());
      Map<String, String> settings = new HashMap<>();
      new JsonObject(input.readLine())
          .getMap()
          .forEach((name, value) -> settings.put(name, value.toString()));
      SteeredNode.run(
          settings,
          aheadMs,
          input,
          new PrintStream(socket.getOutputStream(), true, StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
