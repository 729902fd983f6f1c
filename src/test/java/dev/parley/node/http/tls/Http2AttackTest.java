package dev.parley.node.http.tls;

import static dev.parley.Wait.await;
import static dev.parley.node.http.tls.RawHttp2.END_HEADERS;
import static dev.parley.node.http.tls.RawHttp2.END_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.CONTINUATION;
import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.server.HttpLimits;
import io.netty.handler.codec.http2.Http2Error;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The attacks that HTTP/2 adds. After each, the node has its memory back and serves others.
@Tag("slow")
@NeedsLinux
class Http2AttackTest {

  private static final String ATTACKER = "127.0.0.2";

  /// No timeout ends an attack here before the limit that a test is about.
  private static HttpTestNode patient;

  private static HttpTestNode hasty;

  @BeforeAll
  static void start(@TempDir Path directory) {
    HttpLimits limits = HttpLimits.defaults().withConnections(50, 50).withInFlight(50);
    Duration minute = Duration.ofMinutes(1);
    patient = node(directory.resolve("patient"), limits.withTimes(minute, minute));
    hasty =
        node(
            directory.resolve("hasty"),
            limits.withTimes(Duration.ofSeconds(1), Duration.ofSeconds(2)));
  }

  @AfterAll
  static void stop() {
    patient.close();
    hasty.close();
  }

  @AfterEach
  void requireRecovery() {
    await().until(() -> memory(patient) == 0 && memory(hasty) == 0);
    assertThat(new HttpTestUser(patient).get("/conversations").status()).isEqualTo(200);
  }

  @Test
  void a_busy_client_is_not_taken_for_a_flood_of_tls_messages() throws IOException {
    try (RawHttp2 user = new RawHttp2(patient)) {
      for (int round = 0; round < 20; round++) {
        for (int i = 0; i < 40; i++) {
          user.request("HEAD", "/health/live", Map.of(), END_HEADERS | END_STREAM);
        }
        for (int i = 0; i < 40; i++) {
          assertThat(user.next(HEADERS)).isNotNull();
        }
      }
    }
  }

  @Test
  void rapid_reset_closes_the_connection() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient, ATTACKER, 0)) {
      for (int i = 0; i < 250; i++) {
        attacker.reset(attacker.get("/node"));
      }
      attacker.awaitClose();
    }
  }

  @Test
  void resets_that_the_node_is_made_to_send_count_too() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient, ATTACKER, 0)) {
      for (int i = 0; i < 400; i++) {
        attacker.get("/nothing");
      }
      attacker.awaitClose();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 16_000})
  void an_endless_head_closes_the_connection(int frameBytes) throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient)) {
      int stream = attacker.request("GET", "/node", Map.of(), END_STREAM);
      for (int i = 0; i < 50; i++) {
        attacker.send(CONTINUATION, 0, stream, new byte[frameBytes]);
      }
      attacker.awaitClose();
    }
  }

  @Test
  void a_head_that_is_large_when_decompressed_is_refused() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient)) {
      attacker.request("GET", "/node", Map.of("x", "0".repeat(13_000)), END_HEADERS | END_STREAM);

      assertThat(attacker.status()).isEqualTo(431);
    }
  }

  @Test
  void a_line_break_in_the_path_does_not_reach_the_signed_text() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient)) {
      attacker.get("/node?a\nb");
      attacker.get("/nothing");

      // Netty may reset the first stream before the node sees it.
      assertThat(attacker.status()).isIn(400, 404);
    }
  }

  @Test
  void streams_above_the_limit_are_refused() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient, ATTACKER, 0)) {
      for (int i = 0; i < 100; i++) {
        attacker.get("/nothing");
      }
      int tooMany = attacker.get("/nothing");

      RawHttp2.Frame refusal = attacker.next(RST_STREAM);
      assertThat(refusal.stream()).isEqualTo(tooMany);
      assertThat(refusal.error()).isEqualTo(Http2Error.REFUSED_STREAM);
    }
  }

  @Test
  void too_many_streams_in_all_cost_the_greediest_address_its_connection() throws IOException {
    try (RawHttp2 first = new RawHttp2(patient, ATTACKER, 0);
        RawHttp2 second = new RawHttp2(patient, ATTACKER, 0);
        RawHttp2 user = new RawHttp2(patient, "127.0.0.3", 0)) {
      hold(first, 50);
      hold(second, 40);

      hold(user, 70);

      first.awaitClose();
    }
  }

  @ParameterizedTest
  @ValueSource(bytes = {PING, SETTINGS, DATA})
  void a_flood_of_small_frames_closes_the_connection(byte type) throws IOException {
    try (RawHttp2 attacker = new RawHttp2(patient)) {
      int stream = type == DATA ? beginPost(patient, attacker, 10_000) : 0;
      byte[] payload = new byte[type == SETTINGS ? 0 : 8];
      for (int i = 0; i < 1_000; i++) {
        attacker.send(type, 0, stream, payload);
      }
      attacker.awaitClose();
    }
  }

  @Test
  void a_response_is_dropped_if_the_window_never_opens() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(hasty, ATTACKER, 0)) {
      attacker.get("/node");

      assertThat(attacker.status()).isEqualTo(200);
      assertThat(attacker.next(RST_STREAM).error()).isEqualTo(Http2Error.CANCEL);
    }
  }

  @Test
  void a_body_that_never_ends_gets_408_and_loses_its_stream() throws IOException {
    try (RawHttp2 attacker = new RawHttp2(hasty)) {
      attacker.send(DATA, 0, beginPost(hasty, attacker, 1_000), new byte[1]);

      assertThat(attacker.status()).isEqualTo(408);
      assertThat(attacker.next(RST_STREAM).error()).isEqualTo(Http2Error.NO_ERROR);
    }
  }

  @Test
  void pings_keep_no_connection_open_but_an_event_stream_does() throws IOException {
    HttpTestUser user = new HttpTestUser(hasty);
    try (RawHttp2 listener = new RawHttp2(hasty)) {
      Map<String, String> signed = user.requestHeaders("GET", "/events", "", user.ts);
      listener.request("GET", "/events", signed, END_HEADERS | END_STREAM);
      assertThat(listener.status()).isEqualTo(200);
      try (RawHttp2 attacker = new RawHttp2(hasty)) {
        await()
            .pollInterval(Duration.ofMillis(200))
            .until(() -> !attacker.send(PING, 0, 0, new byte[8]));
      }

      listener.get("/node");
      assertThat(listener.status()).isEqualTo(200);
    }
  }

  @Test
  void an_idle_connection_is_told_that_it_ends() throws IOException {
    try (RawHttp2 idle = new RawHttp2(hasty)) {
      assertThat(idle.next(GO_AWAY).error()).isEqualTo(Http2Error.NO_ERROR);
    }
  }

  @Test
  void long_bodies_that_wait_for_memory_are_limited(@TempDir Path directory) throws IOException {
    HttpLimits small = HttpLimits.defaults().withMemoryBytes(512 * 1024);
    try (HttpTestNode node = node(directory, small);
        RawHttp2 attacker = new RawHttp2(node)) {
      // The first one takes the memory, and the windows of three more are a quarter of it.
      for (int i = 0; i < 4; i++) {
        beginPost(node, attacker, 200_000);
      }
      int tooMany = beginPost(node, attacker, 200_000);

      RawHttp2.Frame refusal = attacker.next(HEADERS);
      assertThat(refusal.stream()).isEqualTo(tooMany);
      assertThat(refusal.status()).isEqualTo(503);
    }
  }

  @Test
  void heads_that_wait_cost_the_greediest_address_its_connection(@TempDir Path directory)
      throws IOException {
    Duration minute = Duration.ofMinutes(1);
    HttpLimits small = HttpLimits.defaults().withMemoryBytes(512 * 1024).withTimes(minute, minute);
    Map<String, String> tiny = new HashMap<>();
    for (int i = 0; i < 200; i++) {
      tiny.put("a" + i, "b");
    }
    try (HttpTestNode node = node(directory, small);
        RawHttp2 attacker = new RawHttp2(node, ATTACKER, 0);
        RawHttp2 user = new RawHttp2(node)) {
      // Together they are far above the limit, but each is freed in time.
      for (int i = 0; i < 50; i++) {
        user.request("GET", "/health/live", tiny, END_HEADERS | END_STREAM);
        assertThat(user.status()).isEqualTo(200);
      }
      beginPost(node, attacker, 200_000);
      for (int i = 0; i < 50; i++) {
        attacker.request("GET", "/node", tiny, END_HEADERS | END_STREAM);
      }

      attacker.awaitClose();
      user.get("/node");
      assertThat(user.status()).isEqualTo(200);
    }
  }

  @Test
  void http1_requests_cannot_pile_up_instead(@TempDir Path directory) throws IOException {
    Duration minute = Duration.ofMinutes(1);
    HttpLimits small = HttpLimits.defaults().withMemoryBytes(512 * 1024).withTimes(minute, minute);
    try (HttpTestNode node = node(directory, small);
        RawHttp2 holder = new RawHttp2(node);
        Socket attacker = TestTls.secure(TestTls.plain(node, ATTACKER), "TLSv1.3", "http/1.1")) {
      beginPost(node, holder, 200_000);
      await().until(() -> memory(node) > 0);
      String request = "GET /node HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n";

      attacker.getOutputStream().write(request.repeat(100).getBytes(StandardCharsets.US_ASCII));

      assertThat(attacker.getInputStream().readAllBytes()).isEmpty();
    }
  }

  /// Opens streams whose errors the client does not take.
  private static void hold(RawHttp2 client, int streams) {
    for (int i = 0; i < streams; i++) {
      client.get("/nothing");
      assertThat(client.status()).isEqualTo(404);
    }
  }

  private static int beginPost(HttpTestNode node, RawHttp2 client, int length) {
    HttpTestUser user = new HttpTestUser(node);
    Map<String, String> headers =
        new HashMap<>(user.requestHeaders("POST", "/identities", "", user.ts));
    headers.put("content-type", "application/json");
    headers.put("content-length", Integer.toString(length));
    return client.request("POST", "/identities", headers, END_HEADERS);
  }

  private static HttpTestNode node(Path directory, HttpLimits limits) {
    return TestTls.node(directory, TestTls.options().withLimits(limits));
  }

  private static double memory(HttpTestNode node) {
    return node.meters.get("parley.http.memory").gauge().value();
  }
}
