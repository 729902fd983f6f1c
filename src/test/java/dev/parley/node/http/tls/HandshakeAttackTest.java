package dev.parley.node.http.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.NeedsLinux;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.RateLimit;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Attacks on TLS, most of them before Vert.x knows of the connection.
@Tag("slow")
@NeedsLinux
class HandshakeAttackTest {

  private static final String ATTACKER = "127.0.0.2";
  private static final String GET = "GET /node HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
  private static final int ALERT = 21;
  private static final int HANDSHAKE = 22;

  private static final HttpLimits LIMITS =
      HttpLimits.defaults()
          .withConnections(128, 128)
          .withTimes(Duration.ofMinutes(1), Duration.ofMinutes(1));

  private static HttpTestNode node;

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = TestTls.node(directory, TestTls.options().withLimits(LIMITS));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_connection_that_stops_at_any_stage_is_closed(@TempDir Path directory) throws IOException {
    HttpLimits hasty = LIMITS.withTimes(Duration.ofMinutes(1), Duration.ofSeconds(2));
    try (HttpTestNode own = TestTls.node(directory, TestTls.options().withLimits(hasty));
        Socket noPreface = TestTls.connect(own, "TLSv1.3", "h2");
        RawConnection halfRequest = new RawConnection(TestTls.connect(own, "TLSv1.3"));
        Socket silent = TestTls.plain(own, ATTACKER);
        Socket halfHello = TestTls.plain(own, ATTACKER)) {
      halfHello.getOutputStream().write(Arrays.copyOf(hello(), 50));
      halfRequest.write("GET /no");

      List.of(silent, halfHello, noPreface).forEach(HandshakeAttackTest::awaitClose);
      assertThat(halfRequest.readAll()).startsWith("HTTP/1.1 408");
    }
  }

  @Test
  void unfinished_handshakes_replace_only_those_of_their_own_address() throws IOException {
    try (Socket slowUser = TestTls.plain(node, "127.0.0.3")) {
      List<Socket> flood = flood(3 * LIMITS.handshakes(), new byte[0]);

      flood.subList(0, 2 * LIMITS.handshakes()).forEach(HandshakeAttackTest::awaitClose);
      RawConnection user = new RawConnection(TestTls.secure(slowUser, "TLSv1.3"));
      assertThat(user.write(GET).readAnswer()).startsWith("HTTP/1.1 200");
      close(flood);
    }
  }

  /// The node fails the test when it closes if an event loop was blocked.
  @Test
  void a_flood_of_handshakes_is_computed_beside_the_event_loop() throws IOException {
    HttpTestUser user = new HttpTestUser(node);
    assertThat(user.get("/conversations").status()).isEqualTo(200);

    List<Socket> flood = flood(300, hello());

    assertThat(user.get("/conversations").status()).isEqualTo(200);
    assertThat(flood.get(299).getInputStream().read()).isEqualTo(HANDSHAKE);
    assertThat(Thread.getAllStackTraces().keySet())
        .anyMatch(thread -> thread.getName().startsWith("parley-tls"));
    close(flood);
  }

  @Test
  void the_handshakes_of_one_address_have_a_rate_limit(@TempDir Path directory) throws IOException {
    HttpOptions twice = TestTls.options().withRates(RateLimit.OFF, new RateLimit(1, 40));
    try (HttpTestNode own = TestTls.node(directory, twice)) {
      TestTls.secure(TestTls.plain(own, ATTACKER), "TLSv1.3").close();
      TestTls.secure(TestTls.plain(own, ATTACKER), "TLSv1.3").close();

      assertThatThrownBy(() -> TestTls.secure(TestTls.plain(own, ATTACKER), "TLSv1.3"))
          .isInstanceOf(IOException.class);
      TestTls.connect(own, "TLSv1.3").close();
    }
  }

  @Test
  void a_renegotiation_closes_the_connection() throws IOException {
    try (SSLSocket socket = TestTls.connect(node, "TLSv1.2")) {
      assertThat(new RawConnection(socket).write(GET).readAnswer()).startsWith("HTTP/1.1 200");

      socket.startHandshake();

      awaitClose(socket);
    }
  }

  @Test
  void a_flood_of_key_updates_closes_the_connection() throws IOException {
    try (SSLSocket socket = TestTls.connect(node, "TLSv1.3")) {
      socket.startHandshake();
      assertThat(new RawConnection(socket).write(GET).readAnswer()).startsWith("HTTP/1.1 200");

      try {
        for (int i = 0; i < 200; i++) {
          socket.startHandshake();
        }
      } catch (IOException closed) {
        // The node was faster than this loop.
      }

      awaitClose(socket);
    }
  }

  @Test
  void tls_1_1_is_refused() throws IOException {
    // Written by hand, because Java no longer speaks it. It offers ECDHE_ECDSA with AES in CBC.
    String hello = "160302002d010000290302" + "00".repeat(32) + "000002c0090100";
    try (Socket socket = TestTls.plain(node, ATTACKER)) {
      socket.getOutputStream().write(HexFormat.of().parseHex(hello));

      byte[] answer = socket.getInputStream().readAllBytes();
      assertThat(answer).startsWith(ALERT).endsWith(70); // protocol_version
    }
  }

  @Test
  void plain_http_gets_no_answer() throws IOException {
    try (RawConnection plain = new RawConnection(TestTls.plain(node, ATTACKER))) {
      assertThat(plain.write(GET).readAll()).doesNotContain("HTTP");
    }
  }

  private static byte[] hello() throws IOException {
    SSLEngine client = TestTls.context().createSSLEngine();
    client.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(ByteBuffer.allocate(0), hello);
    return Arrays.copyOf(hello.array(), hello.position());
  }

  private static List<Socket> flood(int connections, byte[] first) throws IOException {
    List<Socket> sockets = new ArrayList<>();
    for (int i = 0; i < connections; i++) {
      sockets.add(TestTls.plain(node, ATTACKER));
      sockets.get(i).getOutputStream().write(first);
    }
    return sockets;
  }

  private static void close(List<Socket> sockets) throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private static void awaitClose(Socket socket) {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketTimeoutException e) {
      throw new AssertionError("the connection is still open", e);
    } catch (IOException reset) {
      // Closed, too.
    }
  }
}
