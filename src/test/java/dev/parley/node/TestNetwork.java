package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLinks;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.roster.RootKeyFile;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Real nodes on loopback, in one Vert.x, known by name. Its methods block. Those about the root
/// key, people and links need a private network: see [#found].
public final class TestNetwork implements AutoCloseable {

  private static final String FIRST = "first";

  private final Vertx vertx;
  private final Path directory;
  private final UnaryOperator<NodeOptions> settings;
  private final Map<String, Parley> nodes = new LinkedHashMap<>();
  private final List<ParleyClientImpl> clients = new ArrayList<>();
  private SigningKey root;
  private Hash id;

  private TestNetwork(Vertx vertx, Path directory, UnaryOperator<NodeOptions> settings) {
    this.vertx = vertx;
    this.directory = directory;
    this.settings = settings;
  }

  /// A network without nodes yet. They are local, unless their options say otherwise.
  public static TestNetwork empty(Vertx vertx, Path directory) {
    return new TestNetwork(vertx, directory, options -> options);
  }

  /// Founds a private network. Its node is called "first".
  public static TestNetwork found(Vertx vertx, Path directory) {
    return found(vertx, directory, options -> options);
  }

  /// The same, with changed options for all nodes.
  public static TestNetwork found(
      Vertx vertx, Path directory, UnaryOperator<NodeOptions> settings) {
    TestNetwork network = new TestNetwork(vertx, directory, settings);
    network.id = network.start(FIRST, options -> options.withAccess(Access.PRIVATE)).networkId();
    try {
      network.root = SigningKey.of(HexSecretFile.read(RootKeyFile.in(network.data(FIRST))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return network;
  }

  /// The options of a node on free ports of loopback.
  public static NodeOptions options(Path data) {
    return NodeOptions.at(data)
        .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1))
        .withNetwork(
            OptionsEditor.with(
                NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0"))),
                "syncInterval",
                Duration.ofMillis(200)));
  }

  public static URI url(Parley node) {
    return URI.create("http://127.0.0.1:" + node.httpPort());
  }

  public Hash id() {
    return id;
  }

  public SigningKey root() {
    return root;
  }

  public Parley first() {
    return nodes.get(FIRST);
  }

  public Path data(String name) {
    return directory.resolve(name);
  }

  /// Starts a node that dials all running ones. In a private network it joins by a link instead.
  public Parley addNode(String name) {
    return addNode(name, options -> options);
  }

  public Parley addNode(String name, UnaryOperator<NodeOptions> change) {
    if (id == null) {
      List<Multiaddr> peers =
          nodes.values().stream()
              .flatMap(node -> node.peerAddresses().stream())
              .map(Multiaddr::parse)
              .toList();
      return start(
          name,
          options ->
              change.apply(
                  options.withNetwork(OptionsEditor.with(options.network(), "bootstrap", peers))));
    }
    JoinLink link = link(Terms.NONE.with(Term.USES, 1).with(Term.FOR_NODES));
    return start(name, options -> change.apply(options.withJoinLink(link)));
  }

  /// Starts a node on new ports. It knows no peers but those from before a [#stop].
  public Parley start(String name) {
    return start(name, options -> options);
  }

  public Parley start(String name, UnaryOperator<NodeOptions> change) {
    Parley node = await(Parley.create(vertx, change.apply(settings.apply(options(data(name))))));
    nodes.put(name, node);
    return node;
  }

  /// Starts a node that peers reach only by WebSocket. Each setting is `name=value`.
  Parley startOnWebSocket(String... overrides) {
    String name = "node" + nodes.size();
    JsonObject json =
        new JsonObject()
            .put("data", data(name).toString())
            .put("http.port", 0)
            .put("http.instances", 2)
            .put("p2p.listen", List.of())
            .put("p2p.kademlia", false)
            .put("p2p.sync_interval", "200ms");
    for (String setting : overrides) {
      String[] parts = setting.split("=", 2);
      json.put(parts[0], parts[1]);
    }
    return start(name, _ -> NodeOptions.fromJson(json));
  }

  /// Starts an open node that dials another one at a URL, and waits until both are connected.
  Parley dialling(Parley other, String url) {
    String address = Multiaddr.ofUrl(URI.create(url)) + "/p2p/" + other.peerId();
    Parley node = startOnWebSocket("access=open", "p2p.bootstrap=" + address);
    await().until(() -> knows(other, node) && knows(node, other));
    return node;
  }

  Parley dialling(Parley other) {
    return dialling(other, url(other).toString());
  }

  private boolean knows(Parley node, Parley peer) {
    return state(node).peers().stream().anyMatch(one -> one.id().equals(peer.peerId().toString()));
  }

  public void stop(String name) {
    await(nodes.remove(name).close());
  }

  /// Waits until all running nodes hold the same records. The bytes of files may come later.
  public void converged() {
    await().untilAsserted(() -> assertSameRecords(nodes.keySet()));
  }

  void assertSameRecords(Collection<String> names) {
    Convergence.assertSame(names, name -> digests(nodes.get(name)));
  }

  private Map<Domain, RangeDigest> digests(Parley node) {
    Map<Domain, RangeDigest> digests = new EnumMap<>(Domain.class);
    for (Domain domain : Domain.values()) {
      SyncResponse.Digests answer =
          ask(
              Addresses.of(node.peerId()).reader(),
              new SyncQuery.Digests(domain, List.of(Range.ALL)));
      digests.put(domain, answer.digests().getFirst());
    }
    return digests;
  }

  /// Writes a message at each of these nodes, and waits until they hold the same records.
  void replicate(Parley... some) {
    List<Parley> writers = List.of(some);
    writers.forEach(this::write);
    List<String> names =
        nodes.keySet().stream().filter(name -> writers.contains(nodes.get(name))).toList();
    await().untilAsserted(() -> assertSameRecords(names));
  }

  /// Stores a message of a new key at a node.
  void write(Parley node) {
    SigningKey key = SigningKey.random();
    SignedRecord message =
        new RequestSigner(key, SigningString.PLAIN, node.peerId())
            .record(
                System.currentTimeMillis(),
                signed -> Message.dialog(key.address(), 0, "hi", Bytes.EMPTY, signed));
    Outcomes stored =
        ask(
            Addresses.of(node.peerId()).writer(),
            new Submission(List.of(message), Source.LOCAL, false));
    assertThat(stored.outcomes().getFirst().status()).isEqualTo(Outcome.Status.STORED);
  }

  public NetworkState state(Parley node) {
    return ask(Addresses.of(node.peerId()).network(), new NetworkQuery());
  }

  public <T> T ask(String address, Object query) {
    return await(vertx.eventBus().<T>request(address, query)).body();
  }

  /// A client of any key, in the network or not. It is closed with the network.
  public ParleyClientImpl client(Parley node, SigningKey key) {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(url(node), key));
    clients.add(client);
    return client;
  }

  /// A new person, whom the root key adds as [Role#MEMBER] or [Role#ADMIN].
  public SigningKey addPerson(Role role) {
    SigningKey key = SigningKey.random();
    byRoot(OpType.ADD, key.address(), role, Terms.NONE);
    return key;
  }

  /// A new person who joins by a link at a node.
  public SigningKey join(Parley node, JoinLink link) {
    SigningKey key = SigningKey.random();
    await(LinkClient.of(client(node, key)).join(link));
    return key;
  }

  /// A link of the root key to the network.
  public JoinLink link(Terms terms) {
    JoinLink link = JoinLinks.random(url(first()), JoinLink.Form.NETWORK, id, new SecureRandom());
    byRoot(OpType.ADD, link.key().address(), Role.INVITATION, terms);
    return link;
  }

  /// Stores an op of the root key at the first node. It names the heads, and the joins it must.
  public MemberOp byRoot(OpType type, Address target, Role role, Terms terms) {
    List<Hash> prev = roster(first()).heads();
    while (true) {
      MemberOp op = sign(type, target, role, terms, prev);
      Submission submission = new Submission(List.of(op), Source.LOCAL, false);
      Outcome outcome =
          this.<Outcomes>ask(Addresses.of(first().peerId()).writer(), submission)
              .outcomes()
              .getFirst();
      if (outcome.refusal() == null) {
        return op;
      }
      if (outcome.unseen().isEmpty()) {
        throw new AssertionError("the root key's op was refused: " + outcome.refusal());
      }
      prev = Stream.concat(prev.stream(), outcome.unseen().stream()).toList();
    }
  }

  private MemberOp sign(OpType type, Address target, Role role, Terms terms, List<Hash> prev) {
    List<Hash> named = prev.stream().sorted().toList();
    return new RequestSigner(root, SigningString.PLAIN, first().peerId())
        .record(
            settings.apply(options(directory)).clock().millis(),
            signed ->
                MemberOp.of(
                    id,
                    target,
                    type,
                    role,
                    ChatKind.NETWORK,
                    Bytes.EMPTY,
                    "",
                    named,
                    terms,
                    signed));
  }

  /// The first thousand people of the roster, as a node has it.
  public MembersPage roster(Parley node) {
    Query.Members query = new Query.Members(root.address(), id, 1_000, null);
    return ask(Addresses.of(node.peerId()).reader(), query);
  }

  /// Stores messages of made-up keys at a node. It goes around the entrance, as an operator can.
  public void flood(Parley node, Address victim, long bytes) {
    await(Flood.store(vertx, node, victim, bytes));
  }

  /// The size of the files of a node's database.
  public long diskBytes(String name) {
    File[] files = NodeOptions.database(data(name)).toFile().listFiles();
    return Stream.of(files).mapToLong(File::length).sum();
  }

  @Override
  public void close() {
    clients.forEach(client -> await(client.close()));
    List.copyOf(nodes.keySet()).forEach(this::stop);
  }
}
