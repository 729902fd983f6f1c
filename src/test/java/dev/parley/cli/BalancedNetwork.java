package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.Convergence;
import dev.parley.node.Parley;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.membership.RootKeyFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes of a private network behind a real {@link Balancer}, with the settings that the
 * documentation gives. A node runs in this JVM, or as a process of the jar, which can be killed.
 * The methods block.
 */
public final class BalancedNetwork implements AutoCloseable {

  public static final int NODES = 3;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Vertx vertx;
  private final Path directory;
  private final int port = FreePort.next();
  private final List<Integer> httpPorts = ports();
  private final List<Integer> peerPorts = ports();
  private final Map<String, String> settings = new HashMap<>(JarNode.UNLIMITED);
  private final Parley[] embedded = new Parley[NODES];
  private final JarNode[] processes = new JarNode[NODES];
  private final List<ParleyClientImpl> clients = new ArrayList<>();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Balancer balancer;

  /** Starts the balancer, and no node yet. Skips the test if that program is missing. */
  public BalancedNetwork(Vertx vertx, Path directory, Balancer.Kind kind) throws IOException {
    kind.assumeInstalled();
    this.vertx = vertx;
    this.directory = directory;
    settings.put("PARLEY_HTTP_URL", url().toString());
    settings.put("PARLEY_HTTP_TRUST_FORWARDED_FOR", "true");
    settings.put("PARLEY_HTTP_DRAIN_SECONDS", "5");
    settings.put("PARLEY_HTTP_POOL_SECRET", "the secret of the nodes in this test");
    settings.put("PARLEY_HTTP_INSTANCES", "1");
    settings.put("PARLEY_P2P_SHARE_LOCAL_ADDRESSES", "true");
    balancer = new Balancer(kind, directory, port, httpPorts);
  }

  private static List<Integer> ports() {
    return Stream.generate(FreePort::next).limit(NODES).toList();
  }

  /** The one name of all nodes. */
  public URI url() {
    return URI.create("http://127.0.0.1:" + port);
  }

  /** A node's own address, past the balancer. */
  public URI url(int node) {
    return URI.create("http://127.0.0.1:" + httpPorts.get(node));
  }

  public Path data(int node) {
    return directory.resolve("node" + node);
  }

  public Balancer balancer() {
    return balancer;
  }

  /** Sets an environment variable for the nodes that start from now on. */
  public void set(String name, String value) {
    settings.put(name, value);
  }

  public void embedAll() throws Exception {
    for (int node = 0; node < NODES; node++) {
      embed(node);
    }
  }

  public void startAll() throws Exception {
    for (int node = 0; node < NODES; node++) {
      start(node);
    }
  }

  /** Starts a node in this JVM, and waits until it is ready. */
  public void embed(int node) throws Exception {
    Map<String, String> flags =
        Map.of("http.port", httpPorts.get(node).toString(), "data", data(node).toString());
    Path noSettings = Files.writeString(directory.resolve("empty.toml"), "");
    NodeConfig config = NodeConfig.load(noSettings, environment(node), flags);
    embedded[node] = await(Parley.create(vertx, config.options()));
    awaitReady(url(node));
  }

  /** Starts a node as a process, and waits until it is ready. */
  public void start(int node) throws IOException {
    processes[node] = JarNode.at(url(node).getAuthority(), data(node), environment(node));
    awaitReady(url(node));
  }

  /** Node 0 founds the network. Any other without a data directory joins through the balancer. */
  private Map<String, String> environment(int node) {
    Map<String, String> environment = new HashMap<>(settings);
    environment.putIfAbsent("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/" + peerPorts.get(node));
    if ((node > 0 || Files.exists(savedRootKey())) && !Files.exists(data(node))) {
      environment.put("PARLEY_JOIN", invite("--for-node"));
    }
    return environment;
  }

  /** A link of the root key. */
  public String invite(String... flags) {
    return asRoot("invite", flags).replaceAll("(?s).*?(http://\\S+).*", "$1");
  }

  /** Takes a node out of the roster. */
  public void remove(String peerId) {
    asRoot("remove", peerId, "--yes");
  }

  /** Runs a command of {@code parley network} through the balancer, and returns its output. */
  private String asRoot(String command, String... arguments) {
    awaitReady(url());
    Path key = Files.exists(savedRootKey()) ? savedRootKey() : RootKeyFile.in(data(0));
    Stream<String> words =
        Stream.of("network", command, "--root-key", key.toString(), "--node", url().toString());
    Shell.Result result =
        new Shell().run(Stream.concat(words, Stream.of(arguments)).toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  /** Where the operator has the root key once the founder's disk is gone. */
  private Path savedRootKey() {
    return RootKeyFile.in(directory);
  }

  /** The client of a new member, who has joined through the balancer. */
  public ParleyClientImpl member() {
    ParleyClientImpl client = client(ClientOptions.of(url(), SigningKey.random()));
    await(LinkClient.of(client).join(JoinLink.parse(invite())));
    return client;
  }

  /** A client that is closed with the network. */
  public ParleyClientImpl client(ClientOptions options) {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, options);
    clients.add(client);
    return client;
  }

  private void awaitReady(URI at) {
    HttpRequest probe = HttpRequest.newBuilder(at.resolve("/health/ready")).build();
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> http.send(probe, BodyHandlers.discarding()).statusCode() == 200);
  }

  /** Waits until all nodes hold the same records. All must be running. */
  public void converged() {
    Convergence.awaitSame(IntStream.range(0, NODES).mapToObj(this::data).toList());
  }

  /** Stops a node in order, which takes its time to drain. */
  public void stop(int node) throws Exception {
    if (embedded[node] != null) {
      await(embedded[node].close());
      embedded[node] = null;
    } else {
      assertThat(processes[node].terminate()).as(processes[node].log()).isZero();
      processes[node].close();
    }
  }

  /** Ends a process as {@code kill -9} does. */
  public void kill(int node) throws Exception {
    processes[node].kill();
    processes[node].close();
  }

  /** Kills a process and deletes its data. Returns the peer id that it had. */
  public String destroy(int node) throws Exception {
    kill(node);
    Path key = data(node).resolve("node.key");
    PeerId id = HostKeyFile.loadOrCreate(key, KeyType.SECP256K1, new SecureRandom()).peerId();
    if (Files.exists(RootKeyFile.in(data(node)))) {
      Files.move(RootKeyFile.in(data(node)), savedRootKey());
    }
    ReplicationBenchmark.delete(data(node));
    return id.toString();
  }

  @Override
  public void close() throws IOException {
    try {
      clients.forEach(client -> await(client.close()));
      Stream<Parley> running = Stream.of(embedded).filter(node -> node != null);
      await(Future.join(running.map(Parley::close).toList()));
    } finally {
      balancer.close();
      for (JarNode process : processes) {
        if (process != null) {
          process.close();
        }
      }
    }
  }
}
