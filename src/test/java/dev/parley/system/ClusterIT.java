package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.FreePort;
import dev.parley.NeedsLinux;
import dev.parley.Wait;
import dev.parley.base.HostPort;
import dev.parley.client.WriteConcern;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.cluster.TestMember;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.HttpOptions;
import dev.parley.system.fixtures.ContinuousWriter;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of processes that are killed. They have the same ports at different addresses, and
/// know only one name for all of them, as in Kubernetes.
@NeedsLinux
@Tag("slow")
@Order(1)
class ClusterIT {

  private static final String STORE = "127.0.0.2";
  private static final String FRONT = "127.0.0.3";

  @TempDir private Path directory;

  private final int port = FreePort.next();
  private final int busPort = FreePort.next();
  private final List<AutoCloseable> started = new ArrayList<>();

  @AfterEach
  void stop() throws Exception {
    for (int i = started.size() - 1; i >= 0; i--) {
      started.get(i).close();
    }
  }

  @BeforeEach
  void writeSecretAndHosts() throws IOException {
    HexSecretFile.create(directory.resolve("secret"), new byte[32]);
    Files.writeString(
        directory.resolve("hosts"), STORE + " members.test\n" + FRONT + " members.test\n");
  }

  /// The sockets of a killed member are reset if they have unread data, and the test's Vert.x logs
  /// that.
  @Test
  @Tag("smoke")
  @ExpectedErrors("failed with error(-104)")
  void members_find_each_other_by_a_name_and_outlive_each_other() throws Exception {
    JarNode store = start(STORE, "store");
    JarNode front = start(FRONT, "http");
    TestMember member = TestMember.join(TestMember.SECRET, List.of(new HostPort(STORE, port)));
    started.add(member);
    URI survivor = serveHttp(member.vertx());
    member.awaitMembers(3);
    ContinuousWriter writing = slowWriting(member.vertx());
    assertThat(writing.isTaken(front.url())).isTrue();

    // The DNS client of Vert.x has UDP sockets at ports that the system chooses, from 0x8000 on.
    assertThat(openPorts(store))
        .filteredOn(open -> !open.matches("udp 0+:[89A-F]..."))
        .containsExactlyInAnyOrder(tcp(2, port), tcp(2, busPort));
    assertThat(front.log()).contains("members of the cluster: ").doesNotContain("#operator");

    // A killed http process costs the others nothing.
    Future<Void> written = writing.until(survivor);
    front.kill();
    member.awaitMembers(2);
    int soFar = writing.count();
    await().until(() -> written.isComplete() || writing.count() > soFar);
    writing.enough();
    await(written, Wait.LONG);
    assertThat(writing.ended()).isNull();

    // Without the store, a write gets an answer.
    store.kill();
    ContinuousWriter refused = slowWriting(member.vertx());
    await(refused.until(survivor));
    assertThat(refused.count()).isZero();
    member.awaitMembers(1);
    await(refused.until(survivor));
    assertThat(refused.refusal().status()).isEqualTo(503);
    assertThat(refused.refusal().code()).isEqualTo("unavailable");

    // The name does not lead to the survivor, so the two meet only when the survivor looks again.
    JarNode back = start(STORE, "store");
    await()
        .atMost(TestMember.PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> writing.isTaken(survivor));
    writing.requireAllOn(survivor);
    assertThat(back.terminate()).isZero();
  }

  @Test
  void commands_at_the_store_name_the_option_that_they_need() throws Exception {
    start(STORE, "store");

    assertThat(atStore("doctor").err()).contains("--node", "--url");
    assertThat(atStore("compact").err()).contains("--url");
  }

  @Test
  void commands_work_at_a_store_that_has_a_url() throws Exception {
    String address = "127.0.0.1:" + FreePort.next();
    start(STORE, "store,p2p", "--private", "--url", "http://" + address);
    start(FRONT, "http", "--http", address);
    await()
        .until(
            () -> atStore("network", "add", SigningKey.random().address().toString()).code() == 0);

    assertThat(atStore("doctor", "--json").out()).contains("\"state\"");
    for (String command :
        List.of(
            "stats",
            "verify",
            "compact",
            "export --to dump",
            "import --from dump",
            "backup --to copy")) {
      Jar.Result result = atStore(command.split(" "));
      assertThat(result.code()).as("%s: %s", command, result).isZero();
    }
  }

  @Test
  void a_lost_member_is_one_line_in_the_log() throws Exception {
    JarNode store = start(STORE, "store");
    JarNode front = start(FRONT, "http");
    Vertx vertx = Vertx.vertx();
    started.add(() -> await(vertx.close()));
    ContinuousWriter writing = slowWriting(vertx);
    await().until(() -> writing.isTaken(front.url()));
    int before = front.log().length();

    store.kill();
    await()
        .until(() ->
            !writing.isTaken(front.url())
                && front.log().substring(before).contains("members of the cluster"));

    assertThat(front.log().substring(before).lines())
        .filteredOn(line -> !line.contains("the store does not respond"))
        .singleElement()
        .asString()
        .contains("WARN  lost " + STORE);
  }

  private Jar.Result atStore(String... command) throws Exception {
    String[] words =
        Stream.concat(Stream.of(command), Stream.of("--data", "store")).toArray(String[]::new);
    return Jar.run(directory, Map.of("PARLEY_NODE_KEY_FILE", "node.key"), words);
  }

  /// Starts a member, whose data directory is named after its first role.
  private JarNode start(String host, String roles, String... flags) throws IOException {
    Map<String, String> settings = new HashMap<>(JarNode.UNLIMITED);
    settings.put("PARLEY_CLUSTER_ENABLED", "true");
    settings.put("PARLEY_CLUSTER_HOST", host);
    settings.put("PARLEY_CLUSTER_PORT", String.valueOf(port));
    settings.put("PARLEY_CLUSTER_BUS_PORT", String.valueOf(busPort));
    settings.put("PARLEY_CLUSTER_MEMBERS", "nobody.test,members.test");
    settings.put("PARLEY_CLUSTER_SECRET_FILE", "secret");
    settings.put("PARLEY_NODE_KEY_FILE", "node.key");
    settings.put("PARLEY_HTTP_PORT", "0");
    settings.put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/0");
    ProcessBuilder starting =
        Jar.process(directory, settings, "node", "--roles", roles, "--data", roles.split(",")[0]);
    starting.command().addAll(List.of(flags));
    starting.command().add(1, "-Djdk.net.hosts.file=hosts");
    JarNode node = new JarNode(starting);
    started.add(node);
    return node;
  }

  private URI serveHttp(Vertx vertx) throws Exception {
    NodeOptions options =
        NodeOptions.at(directory.resolve("survivor"))
            .withRoles(Set.of(NodeRole.HTTP))
            .withKeyFile(directory.resolve("node.key"))
            .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1));
    Parley node = await(Parley.create(vertx, options));
    started.add(() -> await(node.close()));
    return URI.create("http://127.0.0.1:" + node.httpPort());
  }

  private static ContinuousWriter slowWriting(Vertx vertx) {
    ContinuousWriter writing =
        new ContinuousWriter(vertx, WriteConcern.COMMITTED, 20, new CountDownLatch(0));
    writing.oneAtATime();
    writing.pauses(Duration.ofMillis(200));
    return writing;
  }

  /// A listener at 127.0.0.x, as Linux writes it.
  private static String tcp(int x, int port) {
    return String.format(Locale.ROOT, "tcp %02X00007F:%04X", x, port);
  }

  /// The TCP sockets on which a process listens, and all its UDP sockets.
  private static List<String> openPorts(JarNode node) throws IOException {
    Path process = Path.of("/proc/" + node.pid());
    List<String> files = new ArrayList<>();
    try (Stream<Path> links = Files.list(process.resolve("fd"))) {
      for (Path link : links.toList()) {
        try {
          files.add(Files.readSymbolicLink(link).toString());
        } catch (IOException _) {
          // It was closed meanwhile.
        }
      }
    }
    List<String> ports = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
      Path file = process.resolve("net").resolve(table);
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        String[] fields = line.strip().split(" +");
        boolean isOpen = table.startsWith("udp") || fields[3].equals("0A");
        if (isOpen && files.contains("socket:[" + fields[9] + "]")) {
          ports.add(table.substring(0, 3) + " " + fields[1].replaceFirst("^0{16}FFFF0000", ""));
        }
      }
    }
    // A table that changes while it is read can repeat a line.
    return ports.stream().distinct().toList();
  }
}
