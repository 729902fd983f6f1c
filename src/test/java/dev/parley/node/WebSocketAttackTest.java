package dev.parley.node;

import static dev.parley.Wait.await;
import static dev.parley.node.RawWebSocket.BINARY;
import static dev.parley.node.RawWebSocket.CONTINUATION;
import static dev.parley.node.RawWebSocket.FINAL;
import static dev.parley.node.RawWebSocket.HELLO;
import static dev.parley.node.RawWebSocket.PING;
import static dev.parley.node.RawWebSocket.PONG;
import static dev.parley.node.RawWebSocket.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.config.NetworkOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Strangers misuse the WebSocket on the HTTP port.
@Tag("slow")
@TestInstance(Lifecycle.PER_CLASS)
class WebSocketAttackTest {

  private static final String DENIED = "203.0.113.7";
  private static final int PER_ADDRESS = 4;

  private final Vertx vertx = Vertx.vertx();
  private final List<RawWebSocket> sockets = new ArrayList<>();
  private TestNetwork nodes;

  /// An open node behind a proxy.
  private Parley node;

  private int addresses;

  @BeforeAll
  void start(@TempDir Path directory) {
    nodes = TestNetwork.empty(vertx, directory);
    node =
        nodes.startOnWebSocket(
            "access=open",
            "p2p.websocket=on",
            "http.trust_forwarded_for=true",
            "http.cors_origins=https://friend.example",
            "p2p.connections_per_address=" + PER_ADDRESS,
            "p2p.deny_networks=" + DENIED);
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (RawWebSocket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  @AfterAll
  void stop() {
    nodes.close();
    await(vertx.close());
  }

  private RawWebSocket open(Parley at, String... headers) throws IOException {
    RawWebSocket socket = RawWebSocket.open(at.httpPort(), headers);
    sockets.add(socket);
    return socket;
  }

  private String fromNewAddress() {
    addresses++;
    return "X-Forwarded-For: 198.18." + addresses / 256 + "." + addresses % 256;
  }

  private RawWebSocket admitted() throws IOException {
    RawWebSocket socket = open(node, fromNewAddress());
    assertThat(socket.isAdmitted()).isTrue();
    return socket;
  }

  @Test
  void one_address_holds_only_its_share_of_connections() throws IOException {
    String address = fromNewAddress();
    for (int i = 0; i < PER_ADDRESS; i++) {
      assertThat(open(node, address).isAdmitted()).isTrue();
    }

    assertThat(open(node, address).isAdmitted()).isFalse();
    admitted();
  }

  @Test
  void silent_sockets_from_many_addresses_are_closed_to_make_room_for_a_peer() throws IOException {
    for (int i = 0; i < 2 * NetworkOptions.DEFAULT.limits().pendingInbound(); i++) {
      open(node, fromNewAddress());
    }

    nodes.replicate(node, nodes.dialling(node));
    sockets.getFirst().awaitClose();
  }

  @Test
  void only_the_last_forwarded_address_counts() throws IOException {
    assertThat(open(node, "X-Forwarded-For: 192.0.2.1, " + DENIED).isAdmitted()).isFalse();
    assertThat(open(node, "X-Forwarded-For: " + DENIED + ", 192.0.2.1").isAdmitted()).isTrue();
  }

  @Test
  void a_forwarded_address_counts_for_nothing_without_the_setting() throws IOException {
    Parley direct =
        nodes.startOnWebSocket("access=open", "p2p.websocket=on", "p2p.allow_networks=192.0.2.1");

    assertThat(open(direct, "X-Forwarded-For: 192.0.2.1").isAdmitted()).isFalse();
  }

  /// The answer to a ping would show that the node has read on.
  @ParameterizedTest
  @ValueSource(
      strings = {
        // A text frame, one without a mask, a continuation of nothing, and a compressed one.
        "818100000000 41",
        "820141",
        "808100000000 41",
        "c28100000000 41",
        // The head of a frame of 256 KiB and a byte, and of one of 2^62 bytes.
        "82ff 0000000000040001 00000000",
        "82ff 4000000000000000 00000000"
      })
  void an_invalid_frame_ends_the_connection(String frame) throws IOException {
    RawWebSocket socket = admitted();
    String ping = HexFormat.of().formatHex(RawWebSocket.frame(FINAL | PING, new byte[0]));

    socket.sendRaw(HexFormat.of().parseHex(frame.replace(" ", "") + ping));

    assertThat(socket.awaitClose()).isEmpty();
  }

  @Test
  void a_message_without_end_is_read_piece_by_piece_and_not_collected() throws IOException {
    RawWebSocket socket = open(node, fromNewAddress());
    assertThat(socket.status()).isEqualTo(101);

    socket.send(BINARY, new byte[0]);
    for (byte one : HELLO) {
      socket.send(CONTINUATION, new byte[] {one});
    }
    for (byte one : "\u0007/noise\n".getBytes(StandardCharsets.US_ASCII)) {
      socket.send(CONTINUATION, new byte[] {one});
    }

    StringBuilder answers = new StringBuilder();
    while (answers.indexOf("/noise") < 0) {
      answers.append(new String(socket.read().payload(), StandardCharsets.US_ASCII));
    }
  }

  @Test
  void a_ping_is_answered_and_a_flood_of_them_ends_the_connection() throws IOException {
    RawWebSocket socket = admitted();
    socket.send(FINAL | PING, new byte[] {7});
    assertThat(socket.read().opcode()).isEqualTo(PONG);

    // Far fewer than the node could answer before the handshake times out.
    byte[] ping = RawWebSocket.frame(FINAL | PING, new byte[125]);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 200_000; i++) {
                socket.sendRaw(ping);
              }
            })
        .isInstanceOf(SocketException.class);
  }

  @Test
  void a_request_behind_the_upgrade_is_not_answered() throws IOException {
    String second = "\r\n\r\nGET /node HTTP/1.1\r\nHost: 127.0.0.1";
    RawWebSocket socket = open(node, fromNewAddress() + second);
    assertThat(socket.status()).isEqualTo(101);

    socket.send(FINAL | TEXT, new byte[0]);

    assertThat(new String(socket.awaitClose(), StandardCharsets.US_ASCII)).doesNotContain("HTTP");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Sec-WebSocket-Version: 8", "Sec-WebSocket-Key: x", "Content-Length: 1"})
  void an_invalid_upgrade_is_refused(String header) throws IOException {
    assertThat(open(node, header).status()).isEqualTo(400);
  }

  @Test
  void a_web_page_becomes_a_peer_only_if_its_origin_is_listed() throws IOException {
    assertThat(open(node, "Origin: https://evil.example").status()).isEqualTo(403);
    assertThat(open(node, "Origin: https://friend.example", fromNewAddress()).isAdmitted())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"local", "open"})
  void a_node_on_loopback_accepts_no_page_and_no_proxy(String access) throws IOException {
    Parley own = nodes.startOnWebSocket("access=" + access);

    for (String header :
        List.of(
            "Origin: https://evil.example",
            "Origin: null",
            "Host: rebound.example",
            "X-Forwarded-For: 192.0.2.1")) {
      assertThat(open(own, header).status()).as(header).isEqualTo(403);
    }
    assertThat(open(own).isAdmitted()).isTrue();
  }

  @Test
  void an_open_node_behind_a_proxy_accepts_no_strangers_by_default() throws IOException {
    Parley hidden = nodes.startOnWebSocket("access=open", "http.url=https://a.example");

    RawWebSocket socket = open(hidden);

    assertThat(socket.status()).isEqualTo(403);
    assertThat(socket.body()).contains("p2p.allow_peers");
    assertThat(hidden.peerAddresses()).isEmpty();
    assertThat(nodes.state(hidden).discovery().openToStrangers()).isFalse();
  }
}
