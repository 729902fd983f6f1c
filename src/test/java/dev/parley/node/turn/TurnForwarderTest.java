package dev.parley.node.turn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.tls.TestTls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The test plays both ends of forwarded connections, to control when each reads and closes.
@Tag("slow")
class TurnForwarderTest {

  private static final byte[] ALLOCATED = Arrays.copyOf(new byte[] {1, 3}, 20);

  /// An error response whose transaction id, which the client chooses, looks like a success.
  private static final byte[] CHALLENGE =
      Arrays.copyOf(new byte[] {1, 0x13, 0, 0, 0, 0, 0, 0, 1, 3}, 20);

  private static final int TIMEOUT_MS = 60_000;
  private static final HttpLimits PATIENT =
      HttpLimits.defaults().withTimes(Duration.ofHours(1), Duration.ofHours(1));

  private record Ends(Socket client, Socket server) {
    Ends answered(byte[] response) throws IOException {
      server.getOutputStream().write(response);
      assertThat(client.getInputStream().readNBytes(response.length)).isEqualTo(response);
      return this;
    }

    void assertOpen() throws IOException {
      client.getOutputStream().write(7);
      assertThat(server.getInputStream().read()).isEqualTo(7);
      answered(new byte[] {8});
    }

    void assertClosed() throws IOException {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
      assertThat(server.getInputStream().read()).isEqualTo(-1);
    }
  }

  private final List<Socket> sockets = new ArrayList<>();
  @TempDir private Path directory;
  private ServerSocket backend;
  private HttpTestNode node;

  private void start(HttpLimits limits) throws IOException {
    listen(FreePort.next());
    InetSocketAddress address =
        InetSocketAddress.createUnresolved("127.0.0.1", backend.getLocalPort());
    node =
        HttpTestNode.withTurn(
            directory,
            TestTls.options().withLimits(limits),
            new TurnOptions(List.of(), address, Coturn.SECRET, null));
    node.certificates().set(TestTls.FIRST);
    node.servedAt(
        "https://127.0.0.1:" + node.httpsPort(),
        HttpClient.newBuilder().sslContext(TestTls.context()).build());
  }

  private void listen(int port) throws IOException {
    backend = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    backend.setSoTimeout(TIMEOUT_MS);
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    backend.close();
    if (node != null) {
      node.close();
    }
  }

  private Socket track(Socket socket) throws IOException {
    sockets.add(socket);
    socket.setSoTimeout(TIMEOUT_MS);
    return socket;
  }

  private Socket dial() throws IOException {
    Socket client = track(new Socket("127.0.0.1", node.httpsPort()));
    client.getOutputStream().write(0);
    return client;
  }

  private Ends connect() throws IOException {
    Ends ends = new Ends(dial(), track(backend.accept()));
    assertThat(ends.server.getInputStream().read()).isZero();
    return ends;
  }

  private void assertHttpsWorks() {
    assertThat(new HttpTestUser(node).get("/ice").json().getJsonArray("urls"))
        .contains("turn:127.0.0.1:" + node.httpsPort() + "?transport=tcp");
  }

  @Test
  void a_stranger_times_out_while_an_older_call_stays() throws IOException {
    start(PATIENT.withTimes(Duration.ofSeconds(3), Duration.ofSeconds(3)));
    Ends call = connect().answered(CHALLENGE).answered(ALLOCATED);

    connect().answered(CHALLENGE).assertClosed();

    call.assertOpen();
  }

  @Test
  void a_flood_of_strangers_displaces_neither_a_call_nor_https() throws IOException {
    HttpLimits limits = PATIENT.withConnections(8, 8);
    start(limits);
    Ends call = connect().answered(ALLOCATED);
    Ends stranger = connect();

    for (int i = 0; i < limits.handshakes(); i++) {
      connect();
    }

    stranger.assertClosed();
    call.assertOpen();
    assertHttpsWorks();
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "1000, 64"})
  void allocations_are_limited_per_address_and_in_total(int perIp, int admitted)
      throws IOException {
    start(PATIENT.withConnections(8, perIp));
    Ends first = connect().answered(ALLOCATED);
    for (int i = 1; i < admitted; i++) {
      connect().answered(ALLOCATED);
    }

    Ends excess = connect();
    excess.server.getOutputStream().write(ALLOCATED);
    excess.assertClosed();
    assertHttpsWorks();

    first.client.shutdownOutput();
    first.server.shutdownOutput();
    first.assertClosed();
    connect().answered(ALLOCATED).assertOpen();
  }

  @Test
  void a_half_closed_client_still_gets_its_response() throws IOException {
    start(PATIENT);
    Socket client = dial();
    client.getOutputStream().write(1);
    client.shutdownOutput();

    Socket server = track(backend.accept());
    assertThat(server.getInputStream().readAllBytes()).containsExactly(0, 1);
    server.getOutputStream().write(ALLOCATED);
    server.close();

    assertThat(client.getInputStream().readAllBytes()).isEqualTo(ALLOCATED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_slow_reader_holds_back_the_sender_and_loses_nothing(boolean isUpload) throws IOException {
    start(PATIENT);
    Ends call = connect().answered(ALLOCATED);
    OutputStream output = (isUpload ? call.client : call.server).getOutputStream();
    InputStream input = (isUpload ? call.server : call.client).getInputStream();
    byte[] block = new byte[1 << 20];
    new Random(1).nextBytes(block);
    int blocks = 128;
    AtomicInteger sent = new AtomicInteger();
    new Thread(
            new FutureTask<>(() -> {
              do {
                output.write(block);
              } while (sent.incrementAndGet() < blocks);
              return null;
            }))
        .start();

    // Each round trip on another connection gives the event loop turns in which it could read
    // ahead.
    Ends other = connect().answered(ALLOCATED);
    for (int i = 0; i < 5_000; i++) {
      other.assertOpen();
    }

    assertThat(sent).hasValueLessThan(blocks);
    for (int i = 0; i < blocks; i++) {
      assertThat(input.readNBytes(block.length)).isEqualTo(block);
    }
  }

  @Test
  void connections_are_closed_while_the_backend_is_down() throws IOException {
    start(PATIENT);
    Ends call = connect().answered(ALLOCATED);

    backend.close();
    call.server.setSoLinger(true, 0);
    call.server.close();

    assertThat(call.client.getInputStream().read()).isEqualTo(-1);
    assertThat(dial().getInputStream().read()).isEqualTo(-1);
    assertHttpsWorks();
    listen(backend.getLocalPort());
    connect().answered(ALLOCATED).assertOpen();
  }

  @Test
  void a_node_that_stops_closes_both_ends() throws IOException {
    start(PATIENT);
    Ends call = connect().answered(ALLOCATED);

    node.close();
    node = null;

    call.assertClosed();
  }
}
