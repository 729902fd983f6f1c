package dev.parley.node.http.events;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import java.io.IOException;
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
      List<String> statuses = new ArrayList<>();
      for (int i = 0; i < 20; i++) {
        statuses.add(probe(node));
      }
      assertThat(statuses).startsWith("HTTP/1.1 200").contains("HTTP/1.1 429");

      closeSockets();
      await().untilAsserted(() -> assertThat(probe(node)).isEqualTo("HTTP/1.1 200"));
    } finally {
      closeSockets();
    }
  }

  private String probe(HttpTestNode node) throws IOException {
    Socket socket = new Socket("127.0.0.1", node.port());
    sockets.add(socket);
    socket
        .getOutputStream()
        .write("GET /events/probe HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(US_ASCII));
    return new String(socket.getInputStream().readNBytes(12), US_ASCII);
  }

  private void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
