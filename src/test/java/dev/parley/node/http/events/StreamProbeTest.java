package dev.parley.node.http.events;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StreamProbeTest {

  private final List<Socket> sockets = new ArrayList<>();

  @Test
  void strangers_can_hold_only_a_few_probes_open(@TempDir Path directory) throws IOException {
    try (HttpTestNode node =
        HttpTestNode.withStore(directory, HttpTestNode.options().withInstances(1))) {
      List<String> heads = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        heads.add(probe(node));
      }
      assertThat(heads.getFirst()).startsWith("HTTP/1.1 200");
      assertThat(heads)
          .filteredOn(head -> head.startsWith("HTTP/1.1 429"))
          .isNotEmpty()
          .allSatisfy(head -> assertThat(head).containsIgnoringCase("Retry-After"));

      closeSockets();
      await().untilAsserted(() -> assertThat(probe(node)).startsWith("HTTP/1.1 200"));
    } finally {
      closeSockets();
    }
  }

  /// Returns the status line and the headers of the response.
  private String probe(HttpTestNode node) throws IOException {
    Socket socket = new Socket("127.0.0.1", node.port());
    sockets.add(socket);
    socket
        .getOutputStream()
        .write("GET /events/probe HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(US_ASCII));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .collect(joining("\n"));
  }

  private void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
