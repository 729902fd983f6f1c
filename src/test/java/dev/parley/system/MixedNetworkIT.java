package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.client.WriteConcern;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.ForeignPeer;
import dev.parley.system.fixtures.ForeignPeer.Language;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes among peers in Go, Rust and JavaScript, some of which die, freeze and connect twice, while
/// users write short and long texts. For so many seconds as `-Dparley.mixed.seconds` says.
@Tag("release")
class MixedNetworkIT {

  private static final int SECONDS = Integer.getInteger("parley.mixed.seconds", 180);
  private static final int EACH = 4;
  private static final int PAUSE_SECONDS = 10;
  private static final int LONG_TEXT = 65_000;
  private static final long SILENCE_MILLIS = 60_000;
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final Random random = new Random(6);
  private final List<Place> places = new ArrayList<>();
  private final List<ForeignPeer> peers = new ArrayList<>();
  private final List<ForeignPeer> lasting = new ArrayList<>();
  private final Set<ForeignPeer> frozen = new HashSet<>();
  private final List<ContinuousWriter> writings = new ArrayList<>();
  private final List<Future<Void>> ends = new ArrayList<>();
  private final Map<String, Long> totals = new HashMap<>();
  private JsonObject mostSilent = JsonObject.of("silent_ms", 0);

  /// A node that comes back with its key, its data and its port.
  private static final class Place {
    private final Path data;
    private final String address;
    private final int port;
    private JarNode node;
    private JsonObject network;

    Place(Path data) throws IOException {
      this.data = Files.createDirectories(data);
      port = FreePort.next();
      address =
          String.format(
              Locale.ROOT,
              "/ip4/127.0.0.1/tcp/%d/p2p/%s",
              port,
              HostKeyFile.loadOrCreate(
                      data.resolve("node.key"), KeyType.SECP256K1, new SecureRandom())
                  .peerId());
    }
  }

  @AfterEach
  void stop() throws Exception {
    peers.forEach(ForeignPeer::close);
    for (Place place : places) {
      if (place.node != null) {
        place.node.close();
      }
    }
    await(vertx.close());
  }

  @Test
  void every_record_reaches_every_node_and_no_mesh_link_stays_silent() throws Exception {
    startAll();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    for (int step = 0; System.nanoTime() < end; step++) {
      disturb(step);
      for (int passed = 0; passed < PAUSE_SECONDS; passed += 2) {
        Thread.sleep(2_000);
        watch();
      }
    }
    thaw();
    writings.forEach(ContinuousWriter::enough);
    await(Future.join(ends), Wait.LONG);
    long quietSince = System.nanoTime();
    awaitEqualCounts();
    places.forEach(this::add);
    report((System.nanoTime() - quietSince) / 1_000_000);
    // No node drops a message, so equal counts are equal sets.
    assertThat(places.getFirst().node.messages())
        .isGreaterThanOrEqualTo(writings.stream().mapToInt(ContinuousWriter::count).sum());
    assertThat(mostSilent.getLong("silent_ms"))
        .as("%s", mostSilent)
        .isLessThanOrEqualTo(SILENCE_MILLIS);
  }

  /// The nodes form a chain; each peer knows a node and two other peers.
  private void startAll() throws Exception {
    for (int i = 0; i < EACH; i++) {
      places.add(new Place(directory.resolve("node" + i)));
      start(i);
    }
    for (int i = 0; i < EACH * Language.values().length; i++) {
      peers.add(join(Language.values()[i % Language.values().length], i % EACH));
    }
    lasting.addAll(peers);
  }

  private void start(int index) throws Exception {
    Place place = places.get(index);
    Map<String, String> environment = new HashMap<>(JarNode.UNLIMITED);
    environment.put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/" + place.port);
    environment.put("PARLEY_P2P_KADEMLIA", "false");
    environment.put("PARLEY_HTTP_SHOW_PEERS", "true");
    if (index > 0) {
      environment.put("PARLEY_P2P_BOOTSTRAP", places.get(index - 1).address);
    }
    place.node = JarNode.in(directory, environment, "--data", place.data.toString());
    write(index, 200, Integer.MAX_VALUE);
  }

  private ForeignPeer join(Language language, int node) throws Exception {
    ForeignPeer peer = ForeignPeer.start(language, places.get(node).address);
    peer.address();
    for (int i = 0; i < 2 && !peers.isEmpty(); i++) {
      peer.dial(any().address());
    }
    return peer;
  }

  private ForeignPeer any() {
    return peers.get(random.nextInt(peers.size()));
  }

  private void write(int node, int length, int count) throws Exception {
    ContinuousWriter writing =
        new ContinuousWriter(vertx, WriteConcern.COMMITTED, length, new CountDownLatch(1));
    writing.oneAtATime();
    writing.pauses(Duration.ofSeconds(1));
    writings.add(writing);
    ends.add(writing.until(places.get(node).node.url(), count));
  }

  private void disturb(int step) throws Exception {
    if (step % 5 == 2) {
      thaw();
    }
    int node = random.nextInt(EACH);
    switch (step % 5) {
      case 0 -> write(node, LONG_TEXT, 5);
      case 1 -> connectTwice();
      case 2 -> replace(any());
      case 3 -> {
        for (int i = 0; i < 2; i++) {
          ForeignPeer peer = any();
          peer.freeze(true);
          frozen.add(peer);
          lasting.remove(peer);
        }
      }
      default -> {
        add(places.get(node));
        places.get(node).node.kill();
        start(node);
      }
    }
  }

  /// After 40 seconds: by then the nodes have noticed it.
  private void thaw() throws Exception {
    for (ForeignPeer peer : frozen) {
      peer.freeze(false);
    }
    frozen.clear();
  }

  private void connectTwice() {
    for (ForeignPeer peer : peers) {
      peer.dial(places.get(random.nextInt(EACH)).address);
      peer.dial(any().address());
    }
  }

  private void replace(ForeignPeer peer) throws Exception {
    peers.remove(peer);
    lasting.remove(peer);
    peer.close();
    peers.add(join(peer.language(), random.nextInt(EACH)));
  }

  /// Looks at the mesh links of all nodes.
  private void watch() throws Exception {
    for (Place place : places) {
      HttpRequest request =
          HttpRequest.newBuilder(place.node.url().resolve("/node"))
              .timeout(Duration.ofSeconds(20))
              .build();
      place.network =
          new JsonObject(HTTP.send(request, BodyHandlers.ofString()).body())
              .getJsonObject("network");
      for (Object one : place.network.getJsonArray("peers")) {
        JsonObject peer = (JsonObject) one;
        if (!peer.getJsonArray("mesh").isEmpty()) {
          add("links looked at", 1);
          add("in Go, Rust or JavaScript", peer.getString("agent").startsWith("parley/") ? 0 : 1);
          if (peer.getLong("silent_ms") > mostSilent.getLong("silent_ms")) {
            mostSilent = peer;
          }
        }
      }
    }
  }

  /// Adds the counters of a node, which start at zero when it starts again.
  private void add(Place place) {
    if (place.network != null) {
      JsonObject gossip = place.network.getJsonObject("gossip");
      add("records by gossip", gossip.getLong("records"));
      add("reconnects", gossip.getLong("reconnects"));
      add("records by sync", place.network.getJsonObject("sync").getLong("stored"));
    }
  }

  private void add(String what, long count) {
    totals.merge(what, count, Long::sum);
  }

  private void awaitEqualCounts() {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          watch();
          Set<Long> counts = new HashSet<>();
          for (Place place : places) {
            counts.add(place.node.messages());
          }
          return counts.size() == 1;
        });
  }

  private void report(long equalAfterMillis) {
    System.out.printf(
        Locale.ROOT,
        "%d s, %d messages of users, equal %d ms after the last%n",
        SECONDS,
        writings.stream().mapToInt(ContinuousWriter::count).sum(),
        equalAfterMillis);
    System.out.printf(
        Locale.ROOT, "the mesh link with the longest silence: %s%n%s%n", mostSilent, totals);
    Set<String> all = new HashSet<>();
    peers.forEach(peer -> all.addAll(peer.heard()));
    for (ForeignPeer peer : lasting) {
      System.out.printf(
          Locale.ROOT,
          "a peer in %s heard %d of %d gossip messages%n",
          peer.language(),
          peer.heard().size(),
          all.size());
    }
  }
}
