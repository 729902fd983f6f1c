package dev.parley.node.turn;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.Programs;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The real coturn with `conf/turnserver.conf`. No firewall protects its relay address.
final class Coturn implements AutoCloseable {

  static final String SECRET = "the-secret-of-the-test-relay";
  static final String RELAY_IP = "127.0.0.77";

  final int port = FreePort.next();
  private final Process process;

  /// Starts coturn without the options that begin with one of `omitted`.
  Coturn(Path directory, String... omitted) throws IOException {
    Programs.assumeInstalled("turnserver", "turnutils_uclient");
    List<String> lines = new ArrayList<>(Files.readAllLines(Path.of("conf/turnserver.conf")));
    lines.addAll(
        List.of(
            "static-auth-secret=" + SECRET,
            "listening-ip=127.0.0.1",
            "listening-port=" + port,
            "relay-ip=" + RELAY_IP,
            "allowed-peer-ip=" + RELAY_IP,
            "allow-loopback-peers",
            "relay-threads=1"));
    lines.removeIf(line -> Stream.of(omitted).anyMatch(line::startsWith));
    Path file = Files.write(directory.resolve("turnserver.conf"), lines);
    process =
        new ProcessBuilder("turnserver", "-c", file.toString())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    await().ignoreExceptions().untilAsserted(() -> new Socket("127.0.0.1", port).close());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
