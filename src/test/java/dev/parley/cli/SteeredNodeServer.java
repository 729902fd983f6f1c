package dev.parley.cli;

import dev.parley.cli.shell.Logging;
import dev.parley.client.histories.SteeredDevices;
import dev.parley.node.store.group.GraphResolverService;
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
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the nodes of the web client's tests: a {@link SteeredNode} for each TCP connection. The
 * first line says how far its clock is ahead, and the second has its settings as JSON. If the first
 * line is {@code command}, the second has a command of {@code parley} to run instead. If it is
 * {@code devices}, the connection steers {@link SteeredDevices}.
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
      PrintStream output = new PrintStream(socket.getOutputStream(), true, StandardCharsets.UTF_8);
      String first = input.readLine();
      JsonObject second = new JsonObject(input.readLine());
      if (first.equals("command")) {
        output.println(run(second));
      } else if (first.equals("graphs")) {
        GraphResolverService.run(Path.of(second.getString("directory")), input, output::println);
      } else if (first.equals("devices")) {
        SteeredDevices.run(second.getLong("aheadMs"), input, output);
      } else {
        SteeredNode.run(strings(second), Long.parseLong(first), input, output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static JsonObject run(JsonObject command) {
    String[] words =
        command.getJsonArray("words").stream().map(String::valueOf).toArray(String[]::new);
    Shell.Result result =
        new Shell().environment(strings(command.getJsonObject("variables"))).run(words);
    return JsonObject.of("code", result.code(), "out", result.out(), "err", result.err());
  }

  private static Map<String, String> strings(JsonObject json) {
    Map<String, String> strings = new HashMap<>();
    json.getMap().forEach((name, value) -> strings.put(name, value.toString()));
    return strings;
  }
}
