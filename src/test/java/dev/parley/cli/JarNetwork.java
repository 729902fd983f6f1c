package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.node.Convergence;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Some nodes, and the cables between each two of them. A node is a process of its own, or embedded
 * in this JVM, which costs a tenth of the CPU but cannot be killed.
 */
final class JarNetwork implements AutoCloseable {

  private static final class Place {
    private final Path data;
    private final String peerId;
    private final int port;
    private final Map<Integer, Cable> cables = new HashMap<>();
    private JarNode node;
    private Parley embedded;

    Place(Path data, String peerId, int port) {
      this.data = data;
      this.peerId = peerId;
      this.port = port;
    }
  }

  private final Vertx vertx;
  private final Path directory;
  private final List<Place> places = new ArrayList<>();
  private final Map<String, String> settings = new HashMap<>(JarNode.UNLIMITED);
  private boolean hidden;
  private boolean bypassesCables;

  JarNetwork(Vertx vertx, Path directory, int count) throws Exception {
    this.vertx = vertx;
    this.directory = directory;
    for (int i = 0; i < count; i++) {
      Path data = Files.createDirectories(directory.resolve("node" + i));
      places.add(
          new Place(
              data,
              HostKeyFile.loadOrCreate(
                      data.resolve("node.key"), KeyType.SECP256K1, new SecureRandom())
                  .peerId()
                  .toString(),
              FreePort.next()));
    }
    for (int from = 0; from < count; from++) {
      for (int to = 0; to < count; to++) {
        if (from != to) {
          places.get(from).cables.put(to, await(Cable.lay(vertx, places.get(to).port)));
        }
      }
    }
  }

  /** Starts a process that meets the other nodes through its cables. */
  void start(int index) throws IOException {
    Place place = places.get(index);
    place.node = JarNode.start(place.data, environment(place));
  }

  /** Starts an embedded node. */
  void embed(int index) throws Exception {
    embed(index, Duration.ZERO);
  }

  /** Starts an embedded node whose clock is ahead of the others'. */
  void embed(int index, Duration ahead) throws Exception {
    Place place = places.get(index);
    Map<String, String> flags = Map.of("http.port", "0", "data", place.data.toString());
    Path noSettings = Files.writeString(directory.resolve("empty.toml"), "");
    NodeOptions options = NodeConfig.load(noSettings, environment(place), flags).options();
    InstantSource clock = InstantSource.offset(InstantSource.system(), ahead);
    place.embedded = await(Parley.create(vertx, options.withClock(clock)));
  }

  private Map<String, String> environment(Place place) {
    List<String> bootstrap = new ArrayList<>();
    place.cables.forEach(
        (to, cable) -> {
          int port = bypassesCables ? places.get(to).port : cable.port();
          bootstrap.add("/ip4/127.0.0.1/tcp/" + port + "/p2p/" + places.get(to).peerId);
        });
    Map<String, String> environment = new HashMap<>(settings);
    environment.put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/" + place.port);
    environment.put("PARLEY_P2P_BOOTSTRAP", String.join(",", bootstrap));
    if (hidden) {
      environment.put("PARLEY_P2P_ANNOUNCE", "/ip4/127.0.0.1/tcp/1");
    }
    environment.put("PARLEY_P2P_KADEMLIA", "false");
    environment.put("PARLEY_P2P_REMEMBER_PEERS", "false");
    return environment;
  }

  /** Sets an environment variable for the nodes that start from now on. */
  void set(String name, String value) {
    settings.put(name, value);
  }

  /** From their next start on, the nodes list each other as siblings. */
  void makeSiblings() {
    List<String> all = places.stream().map(place -> "https://example.org#" + place.peerId).toList();
    set("PARLEY_HTTP_OTHER_NODES", String.join(",", all));
  }

  /** From the next start on nobody finds a way around the cables. */
  void hide() {
    hidden = true;
  }

  /** The opposite. */
  void show() {
    hidden = false;
  }

  /** From their next start on, the nodes connect directly, so that this JVM adds no latency. */
  void bypassCables() {
    bypassesCables = true;
  }

  /** Waits until each process is connected to all others. */
  void awaitPeers() {
    places.forEach(place -> place.node.awaitPeers(places.size() - 1));
  }

  void startAll() throws IOException {
    for (int i = 0; i < places.size(); i++) {
      start(i);
    }
  }

  void embedAll() throws Exception {
    for (int i = 0; i < places.size(); i++) {
      embed(i);
    }
  }

  URI url(int index) throws IOException {
    Place place = places.get(index);
    return place.embedded == null
        ? place.node.url()
        : URI.create("http://127.0.0.1:" + place.embedded.httpPort());
  }

  String peerId(int index) {
    return places.get(index).peerId;
  }

  Path data(int index) {
    return places.get(index).data;
  }

  JarNode node(int index) {
    return places.get(index).node;
  }

  void kill(int index) throws InterruptedException {
    places.get(index).node.kill();
  }

  /** The bytes that have passed all cables since the last call. */
  long takeTraffic() {
    return places.stream()
        .flatMap(place -> place.cables.values().stream())
        .mapToLong(cable -> cable.takeDownloaded() + cable.takeUploaded())
        .sum();
  }

  /** Delays all cables, in each direction. */
  void delay(long millis) {
    places.forEach(place -> place.cables.values().forEach(cable -> cable.delay(millis)));
  }

  /** Cuts all cables between some nodes and the others. */
  void partition(Set<Integer> some) {
    eachBetween(some, Cable::cut);
  }

  void heal(Set<Integer> some) {
    eachBetween(some, Cable::mend);
  }

  private void eachBetween(Set<Integer> some, java.util.function.Consumer<Cable> action) {
    for (int from = 0; from < places.size(); from++) {
      boolean inside = some.contains(from);
      places
          .get(from)
          .cables
          .forEach(
              (to, cable) -> {
                if (inside != some.contains(to)) {
                  action.accept(cable);
                }
              });
    }
  }

  /** Waits until all nodes hold the same records. All must be running. */
  void converged() {
    Convergence.awaitSame(places.stream().map(place -> place.data).toList());
  }

  /** Stops a node cleanly. */
  void terminate(int index) throws Exception {
    Place place = places.get(index);
    if (place.embedded != null) {
      await(place.embedded.close());
      place.embedded = null;
    } else if (place.node.terminate() != 0) {
      throw new AssertionError("a node did not end in order");
    }
  }

  void terminateAll() throws Exception {
    for (int i = 0; i < places.size(); i++) {
      terminate(i);
    }
  }

  /** Kills the processes. Embedded nodes stop with their Vert.x. */
  @Override
  public void close() throws IOException {
    for (Place place : places) {
      if (place.node != null) {
        place.node.close();
      }
    }
  }
}
