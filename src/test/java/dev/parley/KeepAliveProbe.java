package dev.parley;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.HttpLimits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

/// A server that stands in for a node, and observes how long a client keeps an idle connection.
public final class KeepAliveProbe implements AutoCloseable {

  private static final String RESPONSE = "HTTP/1.1 204 No Content\r\n\r\n";

  private final ServerSocket server;

  public KeepAliveProbe() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    server.setSoTimeout((int) Wait.LIMIT.toMillis());
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  /// Responds to one GET, and fails unless the client closes before a node's idle timeout.
  public void assertClientClosesFirst() throws IOException {
    try (Socket connection = server.accept()) {
      connection.setSoTimeout((int) HttpLimits.defaults().idle().toMillis());
      BufferedReader request =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII));
      assertThat(request.lines().takeWhile(line -> !line.isEmpty()).toList()).isNotEmpty();
      connection.getOutputStream().write(RESPONSE.getBytes(US_ASCII));

      assertThat(request.read()).isEqualTo(-1);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
