package dev.parley.node;

import static dev.parley.Wait.await;

import dev.parley.bus.MembersPage;
import dev.parley.bus.Outcome;
import dev.parley.bus.Outcomes;
import dev.parley.bus.Query;
import dev.parley.bus.Submission;
import dev.parley.bus.Submission.Source;
import dev.parley.client.Author;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.http.HttpOptions;
import dev.parley.libp2p.Multiaddr;
import dev.parley.node.network.RootKeyFile;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.SigningString;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A private network of real nodes on loopback, in one Vert.x. Its methods block. */
public final class TestNetwork implements AutoCloseable {

  private static final String FIRST = "first";

  private final Vertx vertx;
  private final Path directory;
  private final UnaryOperator<ParleyOptions> settings;
  private final Map<String, Parley> nodes = new LinkedHashMap<>();
  private final List<ParleyClient> clients = new ArrayList<>();
  private final SigningKey root;
  private final Hash id;

  private TestNetwork(Vertx vertx, Path directory, UnaryOperator<ParleyOptions> settings) {
    this.vertx = vertx;
    this.directory = directory;
    this.settings = settings;
    id = start(FIRST, options -> options.withAccess(Access.PRIVATE)).networkId();
    try {
      root = SigningKey.of(HexSecretFile.read(RootKeyFile.in(data(FIRST))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Founds a network. Its node is called "first". */
  public static TestNetwork found(Vertx vertx, Path directory) {
    return found(vertx, directory, options -> options);
  }

  /** The same, with changed options for all nodes. */
  public static TestNetwork found(
      Vertx vertx, Path directory, UnaryOperator<ParleyOptions> settings) {
    return new TestNetwork(vertx, directory, settings);
  }

  /** The options of a node on free ports of loopback. */
  public static ParleyOptions options(Path data) {
    return ParleyOptions.at(data)
        .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1))
        .withNetwork(
            NetworkOptions.DEFAULT
                .withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")))
                .withSyncInterval(Duration.ofMillis(200)));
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

  /** Starts a further node, which joins at the first one by a link. */
  public Parley addNode(String name) {
    return addNode(name, options -> options);
  }

  public Parley addNode(String name, UnaryOperator<ParleyOptions> change) {
    JoinLink link = link(Terms.NONE.with(Term.USES, 1).with(Term.FOR_NODES));
    return start(name, options -> change.apply(options.withJoinLink(link)));
  }

  /** Starts a node again after {@link #stop}, on new ports. */
  public Parley start(String name) {
    return start(name, options -> options);
  }

  public Parley start(String name, UnaryOperator<ParleyOptions> change) {
    Parley node = await(Parley.create(vertx, change.apply(settings.apply(options(data(name))))));
    nodes.put(name, node);
    return node;
  }

  public void stop(String name) {
    await(nodes.remove(name).close());
  }

  /** A client of any key, in the network or not. It is closed with the network. */
  public ParleyClient client(Parley node, SigningKey key) {
    ParleyClient client = ParleyClient.create(vertx, ClientOptions.of(url(node), key));
    clients.add(client);
    return client;
  }

  /** A new person, whom the root key adds as {@link Role#MEMBER} or {@link Role#ADMIN}. */
  public SigningKey addPerson(Role role) {
    SigningKey key = SigningKey.random();
    byRoot(OpType.ADD, key.address(), role, Terms.NONE);
    return key;
  }

  /** A new person who joins by a link at a node. */
  public SigningKey join(Parley node, JoinLink link) {
    SigningKey key = SigningKey.random();
    await(LinkClient.of(client(node, key)).join(link));
    return key;
  }

  /** A link of the root key to the network. */
  public JoinLink link(Terms terms) {
    JoinLink link = JoinLink.random(url(first()), JoinLink.Form.NETWORK, id, new SecureRandom());
    byRoot(OpType.ADD, link.key().address(), Role.INVITATION, terms);
    return link;
  }

  /** Stores an op of the root key at the first node. It names the heads, and the joins it must. */
  public MemberOp byRoot(OpType type, Address target, Role role, Terms terms) {
    List<Hash> prev = roster(first()).heads();
    while (true) {
      MemberOp op = sign(type, target, role, terms, prev);
      Submission submission = new Submission(List.of(op), Source.LOCAL, false);
      Outcome outcome =
          await(vertx.eventBus().<Outcomes>request(first().addresses().writer(), submission))
              .body()
              .outcomes()
              .get(0);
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
    return new Author(root, SigningString.PLAIN, first().peerId())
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

  /** The first thousand people of the roster, as a node has it. */
  public MembersPage roster(Parley node) {
    Query query = new Query.Members(root.address(), id, 1_000, null);
    return await(vertx.eventBus().<MembersPage>request(node.addresses().reader(), query)).body();
  }

  /** Stores messages of made-up keys at a node. It goes around the entrance, as an operator can. */
  public void flood(Parley node, Address victim, long bytes) {
    await(Flood.store(vertx, node, victim, bytes));
  }

  /** The size of the files of a node's database. */
  public long diskBytes(String name) {
    File[] files = ParleyOptions.database(data(name)).toFile().listFiles();
    return Stream.of(files).mapToLong(File::length).sum();
  }

  @Override
  public void close() {
    clients.forEach(client -> await(client.close()));
    List.copyOf(nodes.keySet()).forEach(this::stop);
  }
}
