package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.cli.load.ProcessUsage;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.gossip.HostileGossip;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.tls.HeavyConnections;
import dev.parley.node.http.tls.TestTls;
import dev.parley.node.replication.roster.HostileGuest;
import dev.parley.node.sync.HostileAsker;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.LargestRecords;
import dev.parley.system.fixtures.ManyConnections;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A stranger, a member and a node of the roster send the largest requests, frames and records that
/// they can, all at once, to a private node that the launcher has sized for the smallest machine,
/// or for 2 GB. They go on for as many seconds as `-Dparley.attack.seconds` says, until each kind
/// has got through and a group is frozen.
@Isolated("it keeps every core busy")
@Tag("release")
@NeedsLinux
class LargestInputAttackIT {

  private static final int SECONDS = Integer.getInteger("parley.attack.seconds", 300);
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final int SYNC_FRAME = 16 << 20;
  private static final int GOSSIP_FRAME = (1 << 20) - 2_048;

  /// One round of an attack.
  private interface Attack {
    void run() throws Exception;
  }

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final PrivateKey nodeKey = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
  private final int httpsPort = FreePort.next();
  private final Multiaddr address = Multiaddr.parse("/ip4/127.0.0.1/tcp/" + FreePort.next());

  /// How often each kind of input has got through.
  private final Map<String, Integer> hits = new ConcurrentSkipListMap<>();

  /// How long each text of the honest member took, with reading it.
  private final List<Long> honestMillis = new ArrayList<>();

  private volatile boolean isOver;
  private Path data;
  private Hash network;
  private Hash nodeAdd;
  private RequestSigner honest;
  private LargestRecords stranger;
  private LargestRecords member;
  private LargestRecords hostileNode;
  private URI url;

  @BeforeEach
  void found() {
    try (TestNetwork club = TestNetwork.found(vertx, directory)) {
      NodeId id = club.first().peerId();
      data = club.data("first");
      network = club.id();
      honest = new RequestSigner(club.addPerson(Role.MEMBER), SigningString.PLAIN, id);
      stranger = new LargestRecords(SigningKey.random(), id);
      member = new LargestRecords(club.addPerson(Role.MEMBER), id);
      hostileNode =
          new LargestRecords(SigningKey.of(nodeKey.secret()), NodeId.of(nodeKey.peerId().bytes()));
      nodeAdd = club.byRoot(OpType.ADD, hostileNode.author.address(), Role.NODE, Terms.NONE).key();
    }
  }

  @AfterEach
  void close() {
    isOver = true;
    threads.shutdownNow();
    await(vertx.close());
  }

  @ParameterizedTest
  @ValueSource(strings = {"512m", "2g"})
  void the_node_lives_serves_another_member_and_starts_again(String memory) throws Exception {
    try (JarNode node = start(memory);
        HeavyConnections heavy = new HeavyConnections()) {
      List<CompletableFuture<Void>> attacks =
          List.of(
              repeat(() -> openConnection(heavy)),
              repeat(() -> callEverything("stranger", "127.0.0.2", stranger)),
              repeat(this::showOpsAsGuests),
              repeat(this::writeAndReadAsMember),
              repeat(this::sendAsNode));

      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
      while (System.nanoTime() - end < 0 || !hasHitAll(node)) {
        assertServes(node);
        assertThat(System.nanoTime() - end)
            .as("not all input got through: %s", hits)
            .isLessThan(PATIENCE.toNanos() * 10);
        attacks.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
      }
      isOver = true;
      attacks.forEach(CompletableFuture::join);

      Collections.sort(honestMillis);
      System.out.printf(
          Locale.ROOT,
          "%s%nhonest texts: median %d ms, slowest %d ms; peak RSS %d MiB%n",
          hits,
          honestMillis.get(honestMillis.size() / 2),
          Collections.max(honestMillis),
          new ProcessUsage(node.pid()).peakKib().orElse(0L) >> 10);
      assertServes(node);
      node.kill();
    }
    try (JarNode again = start(memory)) {
      await()
          .atMost(PATIENCE)
          .until(() -> !again.process().isAlive() || again.log().contains("group_frozen"));
      assertServes(again);
      assertThat(again.terminate()).isZero();
    }
  }

  private boolean hasHitAll(JarNode node) throws IOException {
    return node.log().contains("group_frozen")
        && Stream.concat(
                Stream.of("connection", "guest", "stranger 403", "member 200", "member 202"),
                Stream.of(Domain.values()).map(domain -> "push " + domain))
            .allMatch(hits::containsKey);
  }

  private JarNode start(String memory) throws Exception {
    Map<String, String> settings =
        Map.of(
            "PARLEY_P2P_LISTEN", address.toString(),
            "PARLEY_DOMAIN", "127.0.0.1",
            "PARLEY_HTTPS_HOST", "127.0.0.1",
            "PARLEY_HTTPS_PORT", String.valueOf(httpsPort),
            "PARLEY_HTTPS_REDIRECT_PORT", "0",
            "PARLEY_HTTPS_CERTIFICATE",
                pem("CERTIFICATE", TestTls.FIRST.certificate().getEncoded()),
            "PARLEY_HTTPS_KEY", pem("PRIVATE KEY", TestTls.FIRST.key().getEncoded()));
    JarNode node =
        new JarNode(
            Jar.launcher(
                "-XX:MaxRAM=" + memory,
                directory,
                settings,
                "node",
                "--http=127.0.0.1:0",
                "--data=" + data));
    url = node.url();
    return node;
  }

  private String pem(String label, byte[] content) throws IOException {
    String text =
        String.format(
            Locale.ROOT,
            "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n",
            label,
            Base64.getMimeEncoder().encodeToString(content));
    return Files.writeString(directory.resolve(label), text).toString();
  }

  /// The honest member writes a text and reads it. Like any client, it repeats after a 503.
  private void assertServes(JarNode node) throws IOException {
    String path = "/dialogs/" + honest.address() + "/messages?limit=1";
    List<Supplier<byte[]>> requests =
        List.of(
            () -> ManyConnections.send(honest, honest.address(), "text " + System.nanoTime()),
            () -> ManyConnections.get(honest, path));
    long start = System.nanoTime();
    try (ManyConnections crowd = new ManyConnections(url)) {
      crowd.add(requests.iterator()).retries();
      await()
          .pollInterval(Duration.ofMillis(100))
          .atMost(PATIENCE)
          .until(() -> crowd.run(ROUND).busy() == 0 || !node.process().isAlive());
      assertThat(crowd.answers())
          .as("%s%s%s", hits, node.output(), node.log())
          .containsKeys(200, 202);
      crowd
          .answers()
          .forEach((status, count) -> hits.merge("honest " + status, count, Integer::sum));
    }
    honestMillis.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }

  private CompletableFuture<Void> repeat(Attack attack) {
    return CompletableFuture.runAsync(
        () -> {
          while (!isOver) {
            try {
              attack.run();
            } catch (IOException | CompletionException refused) {
              hits.merge(refused.toString().replaceAll("\\w*\\d\\w*", "#"), 1, Integer::sum);
            } catch (Exception e) {
              throw new AssertionError(e);
            }
          }
        },
        threads);
  }

  private void openConnection(HeavyConnections heavy) throws IOException {
    heavy.add(httpsPort, "127.0.0.3");
    hits.merge("connection", 1, Integer::sum);
  }

  // Requests.

  private void callEverything(String who, String ip, LargestRecords user) throws IOException {
    call(who, ip, everyEndpoint(user.author));
  }

  /// Each request comes from three clients, of which one never reads.
  private void call(String who, String ip, List<Supplier<byte[]>> requests) throws IOException {
    InetAddress from = InetAddress.getByName(ip);
    try (ManyConnections crowd = new ManyConnections(url)) {
      for (Supplier<byte[]> request : requests) {
        crowd.add(from, List.of(request).iterator());
        crowd.add(from, List.of(request).iterator());
        crowd.add(from, List.of(request).iterator()).deaf();
      }
      crowd
          .run(ROUND)
          .answers()
          .forEach((status, count) -> hits.merge(who + " " + status, count, Integer::sum));
    }
  }

  /// With the largest page or body.
  private List<Supplier<byte[]>> everyEndpoint(RequestSigner user) {
    List<Supplier<byte[]>> requests = new ArrayList<>();
    for (Endpoint endpoint : Endpoint.values()) {
      String method = endpoint.method().name();
      String path =
          endpoint
                  .template()
                  .replaceAll("\\{(peer|author|address)}", user.address().toString())
                  .replaceAll("\\{(chat|file|record)_id}", network.toString())
                  .replaceAll("\\{\\w+}", "0")
              + (endpoint.query().contains("limit") ? "?limit=500" : "");
      int length = endpoint.acceptsBytes() ? Pieces.PIECE_BYTES : HttpLimits.BODY_BYTES;
      String body = method.startsWith("P") ? "{" + " ".repeat(length - 2) + "}" : "";
      requests.add(() -> signed(user, method, path, body));
    }
    return requests;
  }

  private static byte[] signed(RequestSigner user, String method, String path, String body) {
    byte[] bytes = body.getBytes(StandardCharsets.US_ASCII);
    return ManyConnections.request(
        method, path, user.request(method, path, System.currentTimeMillis(), bytes), body);
  }

  private void writeAndReadAsMember() throws IOException {
    RequestSigner user = member.author;
    String dialog = "/dialogs/" + user.address();
    String addresses =
        JsonObject.of("addresses", Collections.nCopies(256, user.address().toString())).encode();
    member.forgetGroup();
    String ops = opsBody(Stream.generate(member::nextOp).limit(25).toList());
    String group = "/groups/" + member.group() + "/ops";
    List<Supplier<byte[]>> requests = new ArrayList<>();
    requests.add(() -> signed(user, "POST", group, ops));
    for (int i = 0; i < 10; i++) {
      requests.add(() -> ManyConnections.send(user, user.address(), "x".repeat(Limits.TEXT_BYTES)));
      requests.add(() -> ManyConnections.get(user, dialog + "/messages?limit=500"));
      requests.add(() ->
          ManyConnections.get(
              user, "/dialogs/" + hostileNode.author.address() + "/messages?limit=500"));
      requests.add(() -> ManyConnections.get(user, group + "?limit=500"));
      requests.add(() -> ManyConnections.get(user, "/events"));
      requests.add(() -> signed(user, "POST", "/identities", addresses));
      Message control = member.control(user.address());
      String body = HttpTestUser.control(control.type(), control.control().view());
      requests.add(
          () -> ManyConnections.request("POST", dialog + "/control", control.signed(), body));
    }
    Identity identity = member.identity();
    String blob =
        JsonObject.of("blob", Base64.getEncoder().encodeToString(identity.blob().view())).encode();
    requests.add(() -> ManyConnections.request("PUT", "/identity", identity.signed(), blob));
    call("member", "127.0.0.4", requests);
    callEverything("member", "127.0.0.5", member);
  }

  private static String opsBody(List<MemberOp> ops) {
    HttpTestUser writer = new HttpTestUser(null);
    List<JsonObject> json =
        ops.stream().map(op -> writer.json(op, _ -> op.signed().signature())).toList();
    return JsonObject.of("ops", json, "undo", true).encode();
  }

  // Frames of peers.

  /// Strangers who know the network id show ops that wait for an admin's.
  private void showOpsAsGuests() throws Exception {
    LargestRecords guest = new LargestRecords(SigningKey.random(), honest.node());
    List<Hash> prev =
        Stream.generate(guest::nextOp).limit(Limits.PREV_OPS).map(MemberOp::key).toList();
    Supplier<byte[]> op =
        () ->
            LargestRecords.encode(
                guest.op(network, ChatKind.NETWORK, OpType.ADD, Role.MEMBER, prev), 0);
    List<List<byte[]>> requests =
        Stream.generate(() -> Stream.generate(op).limit(40).toList()).limit(4).toList();
    List<HostileGuest> guests = new ArrayList<>();
    try {
      while (guests.size() < 32 && !isOver) {
        HostileGuest next = connect(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()));
        guests.add(next);
        on(next, () -> next.hello().compose(_ -> next.show(requests)));
        hits.merge("guest", 1, Integer::sum);
      }
    } finally {
      guests.forEach(one -> one.host().loop().execute(one.host()::close));
    }
  }

  private void sendAsNode() throws Exception {
    HostileGuest node = connect(nodeKey);
    try {
      on(node, node::hello);
      // A guest is admitted by its first other stream, which must come within seconds.
      on(node, () -> node.host().ping(node.connection().remotePeer()));
      floodRoster(node);
      for (Domain domain : Domain.values()) {
        Supplier<SignedRecord> records = recordsOf(domain);
        List<byte[]> pushed = LargestRecords.fill(SYNC_FRAME, 32_768, records);
        // In this order, ops cause a replay.
        Collections.reverse(pushed);
        push(node, domain, pushed);
        List<byte[]> published = LargestRecords.fill(GOSSIP_FRAME, 4_096, records);
        on(
            node,
            () -> HostileGossip.publish(node.connection(), domain, published).otherwiseEmpty());
        push(node, domain, published);
      }
      on(node, () -> new HostileAsker().attack(node.host(), node.connection(), true));
      on(node, () -> new HostileAsker().attack(node.host(), node.connection(), false));
    } finally {
      on(node, node.host()::close);
    }
  }

  /// Ops are all new. Other records repeat, which saves the time to sign them.
  private Supplier<SignedRecord> recordsOf(Domain domain) {
    Supplier<SignedRecord> fresh = () -> hostileNode.of(domain, member.author.address());
    if (domain == Domain.MEMBERS) {
      return fresh;
    }
    List<SignedRecord> some = Stream.generate(fresh).limit(150).toList();
    AtomicInteger next = new AtomicInteger();
    return () -> some.get(next.getAndIncrement() % some.size());
  }

  /// The invitations of a node count. An earlier stamp of one of them causes a replay.
  private void floodRoster(HostileGuest node) throws Exception {
    Supplier<SignedRecord> invitations =
        () ->
            hostileNode.op(
                network, ChatKind.NETWORK, OpType.ADD, Role.INVITATION, List.of(nodeAdd));
    SignedRecord first = invitations.get();
    List<byte[]> ops = LargestRecords.fill(SYNC_FRAME, 32_768, invitations);
    ops.addFirst(LargestRecords.encode(first, 1));
    push(node, Domain.MEMBERS, ops);
    push(node, Domain.MEMBERS, List.of(LargestRecords.encode(first, 0)));
  }

  /// A busy node may give up on a push. The round goes on then.
  private void push(HostileGuest node, Domain domain, List<byte[]> records) throws Exception {
    int stored =
        on(
            node,
            () -> HostileAsker.push(node.host(), node.connection(), domain, records).otherwise(0));
    if (stored > 0) {
      hits.merge("push " + domain, stored, Integer::sum);
    }
  }

  private HostileGuest connect(PrivateKey key) throws Exception {
    return await(
        Libp2p.host(vertx, HostOptions.of(key))
            .compose(host ->
                host.connect(address)
                    .onFailure(_ -> host.close())
                    .map(connection -> new HostileGuest(host, connection, network))),
        PATIENCE);
  }

  /// Runs a step on the peer's loop, and waits for it.
  private static <T> T on(HostileGuest peer, Supplier<Future<? extends T>> step) throws Exception {
    Promise<T> done = Promise.promise();
    peer.host().loop().execute(() -> step.get().onComplete(done::complete, done::fail));
    return await(done.future(), PATIENCE);
  }
}
