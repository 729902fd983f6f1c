package dev.parley.system;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.NeedsLinux;
import dev.parley.TestSize;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SigningString;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.ManyConnections;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Hundreds of clients ask for as much as they may, at once, of a node with the documented heap.
@Isolated("it keeps every core busy")
@Tag("slow")
@NeedsLinux
class CrowdAttackIT {

  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String LONG = "x".repeat(60_000);
  private static final String ORDINARY = "x".repeat(1_000);

  /// The answers to so many clients do not fit into the heap together.
  private static final int READERS = TestSize.of(200, 450);

  private static final int WRITERS = TestSize.of(450, 900);
  private static final int RETURNING = TestSize.of(350, 1_000);

  @TempDir private Path directory;

  private final AtomicInteger number = new AtomicInteger();
  private RequestSigner alice;
  private RequestSigner bob;

  private JarNode start(String http) throws IOException, InterruptedException {
    JarNode node = JarNode.small(directory.resolve("data"), JarNode.UNLIMITED, http);
    HttpRequest who = HttpRequest.newBuilder(node.url().resolve("/node")).build();
    String answer = HttpClient.newHttpClient().send(who, BodyHandlers.ofString()).body();
    NodeId id = NodeId.parse(new JsonObject(answer).getString("peer_id"));
    alice = new RequestSigner(SigningKey.random(), SigningString.PLAIN, id);
    bob = new RequestSigner(SigningKey.random(), SigningString.PLAIN, id);
    return node;
  }

  private JarNode restart(URI url) throws IOException {
    return JarNode.small(directory.resolve("data"), JarNode.UNLIMITED, url.getAuthority());
  }

  private Supplier<byte[]> send(String text) {
    // The same text at the same time would be the same message.
    return () -> ManyConnections.send(alice, bob.address(), text + number.incrementAndGet());
  }

  private Supplier<byte[]> page() {
    String path = "/dialogs/" + bob.address() + "/messages?limit=500";
    return () -> ManyConnections.get(alice, path);
  }

  /// So many clients, each with the same requests; what they were answered, all being served.
  private static Map<Integer, Integer> all(URI url, int clients, List<Supplier<byte[]>> requests)
      throws IOException {
    try (ManyConnections crowd = new ManyConnections(url)) {
      for (int i = 0; i < clients; i++) {
        crowd.add(requests.iterator()).retries();
      }
      Map<Integer, Integer> answers = crowd.run(PATIENCE).answers();
      assertThat(crowd.busy()).as("of %d, answered %s", clients, answers).isZero();
      return answers;
    }
  }

  private void fill(URI url, int messages, String text) throws IOException {
    List<Supplier<byte[]>> each = Collections.nCopies(messages / 10, send(text));
    assertThat(all(url, 10, each)).containsEntry(202, messages);
  }

  private static void assertWell(JarNode node) throws IOException, InterruptedException {
    assertThat(node.log()).doesNotContain("OutOfMemoryError");
    assertThat(node.terminate()).isZero();
  }

  @Test
  void the_node_survives_300_readers_of_long_pages() throws Exception {
    try (JarNode node = start("127.0.0.1:0")) {
      fill(node.url(), 100, LONG);

      assertThat(all(node.url(), 300, List.of(page()))).containsEntry(200, 300);
      assertWell(node);
    }
  }

  @Test
  void the_node_survives_hundreds_of_readers_when_half_of_them_do_not_read() throws Exception {
    try (JarNode node = start("127.0.0.1:0")) {
      fill(node.url(), 500, ORDINARY);
      try (ManyConnections deaf = new ManyConnections(node.url())) {
        for (int i = 0; i < READERS; i++) {
          deaf.add(Stream.of(page()).iterator()).deaf();
        }
        deaf.run(Duration.ofSeconds(1));

        assertThat(all(node.url(), READERS, List.of(page()))).containsEntry(200, READERS);
      }
      assertWell(node);
    }
  }

  @Test
  void hundreds_of_concurrent_large_writes_are_all_stored() throws Exception {
    try (JarNode node = start("127.0.0.1:0")) {
      assertThat(all(node.url(), WRITERS, List.of(send(LONG)))).containsEntry(202, WRITERS);
      assertThat(node.messages()).isGreaterThanOrEqualTo(WRITERS);
      assertWell(node);
    }
  }

  @Test
  void five_thousand_idle_connections_keep_nobody_out() throws Exception {
    assumeTrue(OpenFiles.limit() > 8_000, "ulimit -n is too low for this");
    byte[] live = "GET /health/live HTTP/1.1\r\nhost: localhost\r\n\r\n".getBytes(US_ASCII);
    try (JarNode node = start("127.0.0.1:0");
        ManyConnections idle = new ManyConnections(node.url())) {
      for (int i = 0; i < 5_000; i++) {
        InetAddress from = InetAddress.getByName("127.0.0." + (2 + i % 10));
        idle.add(from, Stream.<Supplier<byte[]>>of(() -> live).iterator()).stays();
      }
      idle.run(PATIENCE);

      assertThat(all(node.url(), 50, List.of(send(ORDINARY), page())))
          .containsEntry(200, 50)
          .containsEntry(202, 50);
      assertWell(node);
    }
  }

  @Test
  void all_clients_can_reconnect_at_once_after_a_restart() throws Exception {
    JarNode first = start("127.0.0.1:0");
    URI url = first.url();
    fill(url, 500, ORDINARY);
    first.kill();
    first.close();
    try (ManyConnections crowd = new ManyConnections(url)) {
      for (int i = 0; i < RETURNING; i++) {
        Supplier<byte[]> inbox = () -> ManyConnections.get(alice, "/conversations");
        crowd.add(List.of(inbox, page(), send(LONG)).iterator()).retries();
      }
      crowd.run(Duration.ofSeconds(1));
      try (JarNode again = restart(url)) {
        crowd.run(PATIENCE);
        assertThat(crowd.busy()).isZero();
        assertThat(crowd.answers()).containsEntry(200, 2 * RETURNING).containsEntry(202, RETURNING);
        assertWell(again);
      }
    }
  }
}
