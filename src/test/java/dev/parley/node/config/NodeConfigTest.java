package dev.parley.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.parley.base.HostPort;
import dev.parley.crypto.HexSecretFile;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.http.HttpOptions.OperationsListener;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.db.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigTest {

  private static final String PEER = "16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

  @TempDir private Path directory;

  private Path file;

  @BeforeEach
  void an_empty_file() throws IOException {
    file = directory.resolve("settings.toml");
    Files.createFile(file);
  }

  private NodeConfig load(String toml) {
    return load(toml, Map.of(), Map.of());
  }

  private NodeConfig load(String toml, Map<String, String> environment, Map<String, String> flags) {
    try {
      Files.writeString(file, toml);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
    return NodeConfig.load(file, environment, flags);
  }

  private String refusal(String toml) {
    return catchThrowableOfType(InvalidSettingException.class, () -> load(toml)).getMessage();
  }

  private String refusal(Map<String, String> environment) {
    return catchThrowableOfType(
            InvalidSettingException.class, () -> load("", environment, Map.of()))
        .getMessage();
  }

  @Test
  void an_empty_file_means_the_same_as_the_shipped_one() {
    NodeConfig shipped = NodeConfig.load(NodeConfig.DEFAULT_FILE, Map.of(), Map.of());

    assertThat(sameClock(shipped)).isEqualTo(sameClock(load("")));
  }

  @Test
  void files_stay_as_long_as_messages_unless_they_have_days_of_their_own() {
    String store = "[store]\nretention_days = 90\n";

    assertThat(load(store).options().store().fileRetention()).hasDays(90);
    assertThat(load(store + "file_days = 7").options().store().fileRetention()).hasDays(7);
  }

  @Test
  void the_shipped_file_names_every_setting() throws IOException {
    String shipped = Files.readString(NodeConfig.DEFAULT_FILE);
    Settings settings = new Settings();
    NodeConfig.read(settings);

    assertThat(settings.known())
        .allSatisfy(name ->
            assertThat(shipped)
                .containsPattern("(?m)^" + name.substring(name.lastIndexOf('.') + 1) + " = "));
  }

  @Test
  void the_defaults_are_those_of_an_embedded_node() {
    assertThat(sameClock(load("")).options())
        .isEqualTo(NodeOptions.at(Path.of("./data")).withClock(null));
  }

  @Test
  void the_environment_wins_over_the_file() {
    NodeConfig config = load("[http]\nport = 1111\n", Map.of("PARLEY_HTTP_PORT", "2222"), Map.of());

    assertThat(config.options().http().port()).isEqualTo(2222);
  }

  @Test
  void flags_win_over_the_environment() {
    NodeConfig config =
        load(
            "[http]\nport = 1111\n",
            Map.of("PARLEY_HTTP_PORT", "2222"),
            Map.of("http.port", "3333"));

    assertThat(config.options().http().port()).isEqualTo(3333);
  }

  @Test
  void every_setting_has_its_effect() {
    NodeConfig config =
        load(
            String.format(
                Locale.ROOT,
                """
                data = "/d"
                roles = ["http"]
                [http]
                host = "::1"
                port = 1
                instances = 3
                connections = 50
                idle_timeout = "6s"
                cors_origins = ["https://a.example", "https://b.example"]
                other_nodes = ["https://c.example#%1$s"]
                trust_forwarded_for = true
                metrics_listen = "[::1]:8"
                [http.limits]
                address_rate = 9
                ip_rate = 11
                ip_connections = 51
                [p2p]
                listen = ["/ip4/10.0.0.1/tcp/20", "/ip6/::/tcp/0"]
                announce = ["/dns4/a.example/tcp/21"]
                websocket = "off"
                bootstrap = ["/dns4/b.example/tcp/22/p2p/%1$s"]
                kademlia = false
                remember_peers = false
                share_local_addresses = true
                connections_per_address = 23
                allow_networks = ["10.0.0.0/8"]
                deny_networks = ["10.1.0.0/16", "fd00::/8"]
                allow_peers = ["%1$s"]
                deny_peers = ["%1$s"]
                sync_interval = "24s"
                peer_kib_per_second = 25
                [store]
                durability = "always"
                cache_mb = 16
                min_free_disk_mb = 18
                retention_days = 19
                [node]
                key_file = "/k"
                [cluster]
                enabled = true
                secret_file = "%2$s"
                host = "127.0.0.2"
                port = 30
                bus_port = 31
                members = ["127.0.0.2:32", "[::1]", "members.example.org"]
                [log]
                level = "debug"
                format = "json"
                """,
                PEER,
                secretFile()));

    ClusterOptions cluster = config.cluster().orElseThrow();
    List<HostPort> members =
        List.of(
            new HostPort("127.0.0.2", 32),
            new HostPort("::1", 30),
            new HostPort("members.example.org", 30));
    assertThat(cluster)
        .isEqualTo(new ClusterOptions("127.0.0.2", 30, 31, members, cluster.secret()));
    assertThat(config.logLevel()).isEqualTo("debug");
    assertThat(config.jsonLog()).isTrue();
    NodeOptions options = config.options();
    assertThat(options.data()).isEqualTo(Path.of("/d"));
    assertThat(options.keyFile()).isEqualTo(Path.of("/k"));
    assertThat(options.roles()).isEqualTo(Set.of(NodeRole.HTTP));
    assertThat(options.http().host()).isEqualTo("::1");
    assertThat(options.http().port()).isEqualTo(1);
    assertThat(options.http().instances()).isEqualTo(3);
    assertThat(options.http().limits().connections()).isEqualTo(50);
    assertThat(options.http().limits().connectionsPerIp()).isEqualTo(51);
    assertThat(options.http().streams().perIp()).isEqualTo(39);
    assertThat(options.http().limits().idle()).isEqualTo(Duration.ofSeconds(6));
    assertThat(options.http().limits().request()).isEqualTo(Duration.ofSeconds(6));
    assertThat(options.http().otherNodes())
        .singleElement()
        .extracting("url")
        .isEqualTo("https://c.example");
    assertThat(options.http().corsOrigins())
        .containsExactly("https://a.example", "https://b.example");
    assertThat(options.http().trustForwardedFor()).isTrue();
    assertThat(options.http().operations()).isEqualTo(new OperationsListener("::1", 8));
    assertThat(options.http().perAddress()).isEqualTo(new RateLimit(9, 45));
    assertThat(options.http().perIp()).isEqualTo(new RateLimit(11, 55));
    assertThat(options.network()).isEqualTo(everyNetworkSetting());
    assertThat(options.store().directory()).isEqualTo(Path.of("/d/db"));
    assertThat(options.store().durability()).isEqualTo(Durability.ALWAYS);
    assertThat(options.store().cacheBytes()).isEqualTo(16L << 20);
    assertThat(options.store().writeBufferBytes()).isEqualTo(8L << 20);
    assertThat(options.store().minFreeDiskBytes()).isEqualTo(18L << 20);
    assertThat(options.store().retention()).isEqualTo(Duration.ofDays(19));
  }

  private static NetworkOptions everyNetworkSetting() {
    PeerId peer = PeerId.parse(PEER);
    return new NetworkOptions(
        List.of(Multiaddr.parse("/ip4/10.0.0.1/tcp/20"), Multiaddr.parse("/ip6/::/tcp/0")),
        List.of(Multiaddr.parse("/dns4/a.example/tcp/21")),
        NetworkOptions.WebSocketMode.OFF,
        List.of(Multiaddr.parse("/dns4/b.example/tcp/22").withPeer(peer)),
        false,
        false,
        true,
        ConnectionLimits.DEFAULT.withPerAddress(23),
        new ConnectionRules(
            List.of(IpNetwork.parse("10.0.0.0/8")),
            List.of(IpNetwork.parse("10.1.0.0/16"), IpNetwork.parse("fd00::/8")),
            List.of(peer),
            List.of(peer)),
        NetworkOptions.DEFAULT.sharedNetworks(),
        Duration.ofSeconds(24),
        25);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "DATA|``",
        "ROLES|``",
        "ROLES|store,cook",
        "HTTP_HOST|``",
        "HTTP_PORT|-1",
        "HTTP_PORT|65536",
        "HTTP_PORT|http",
        "HTTP_PORT|99999999999999999999",
        "HTTP_INSTANCES|-1",
        "HTTP_CONNECTIONS|-1",
        "HTTP_IDLE_TIMEOUT|0s",
        "HTTP_IDLE_TIMEOUT|2h",
        "HTTP_IDLE_TIMEOUT|30",
        "HTTP_TRUST_FORWARDED_FOR|yes",
        "HTTP_METRICS_LISTEN|9464",
        "HTTP_METRICS_LISTEN|127.0.0.1:65536",
        "HTTP_METRICS_LISTEN|127.0.0.1:3000",
        "HTTP_LIMITS_ADDRESS_RATE|-1",
        "HTTP_LIMITS_IP_RATE|1.5",
        "HTTP_LIMITS_IP_CONNECTIONS|0",
        "P2P_LISTEN|4001",
        "P2P_LISTEN|/ip4/0.0.0.0",
        "P2P_LISTEN|/ip4/0.0.0.0/udp/4001",
        "P2P_LISTEN|/ip4/0.0.0.0/tcp/65536",
        "P2P_LISTEN|/ip4/0.0.0.0/tcp/4001/p2p/16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW",
        "P2P_ANNOUNCE|/ip4/0.0.0.0/tcp/4001",
        "P2P_ANNOUNCE|/dns4/node.example/tcp/0",
        "P2P_BOOTSTRAP|/dns4/node.example/tcp/4001",
        "P2P_BOOTSTRAP|/dns4/node.example/tcp/4001/p2p/nobody",
        "P2P_BOOTSTRAP|/p2p/16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW",
        "P2P_KADEMLIA|on",
        "P2P_REMEMBER_PEERS|``",
        "P2P_SHARE_LOCAL_ADDRESSES|no",
        "P2P_CONNECTIONS_PER_ADDRESS|0",
        "P2P_ALLOW_NETWORKS|all",
        "P2P_DENY_NETWORKS|10.0.0.0/33",
        "P2P_ALLOW_PEERS|me",
        "P2P_DENY_PEERS|16Uiu2",
        "P2P_SYNC_INTERVAL|0s",
        "P2P_SYNC_INTERVAL|2h",
        "STORE_DURABILITY|sometimes",
        "STORE_DURABILITY|ALWAYS",
        "STORE_CACHE_MB|7",
        "STORE_MIN_FREE_DISK_MB|-1",
        "STORE_RETENTION_DAYS|0",
        "CLUSTER_ENABLED|1",
        "LOG_LEVEL|loud",
        "LOG_FORMAT|xml",
      })
  void a_wrong_value_is_reported_with_its_setting_and_source(String name, String value) {
    String variable = "PARLEY_" + name;

    assertThat(refusal(Map.of(variable, value)))
        .hasLineCount(1)
        .contains(" = " + value + " (" + variable + ") must ")
        .satisfies(message ->
            assertThat(message.substring(0, message.indexOf(" = ")).replace('.', '_'))
                .isEqualToIgnoringCase(name));
  }

  @Test
  void a_wrong_value_of_the_file_is_named_with_the_file() {
    assertThat(refusal("[http]\nport = 70000\n"))
        .isEqualTo("http.port = 70000 (" + file + ") must be a whole number from 0 to 65535");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[http]\nprot = 1", "http = 1", "[[http]]\nport = 1", "[a.b]\nc = []"})
  void an_unknown_setting_of_the_file_is_refused(String toml) {
    assertThat(refusal(toml)).hasLineCount(1).contains("(" + file + ") is not a setting");
  }

  @Test
  void an_unknown_variable_is_ignored() {
    assertThat(load("", Map.of("PARLEY_SERVICE_HOST", "10.0.0.1", "HTTP_PORT", "1"), Map.of()))
        .isNotNull();
  }

  @Test
  void a_syntax_error_is_reported_with_its_line() {
    assertThat(refusal("data = \"x\"\n[http]\nport == 1\n"))
        .hasLineCount(1)
        .startsWith(file + ", line 3: ");
  }

  @Test
  void a_duplicate_setting_is_refused() {
    assertThat(refusal("[http]\nport = 1\nport = 2\n")).startsWith(file + ", line ");
  }

  @Test
  void a_deeply_nested_file_is_refused() {
    assertThat(refusal("data = " + "[".repeat(500_000))).hasLineCount(1).contains(file.toString());
  }

  @Test
  void a_binary_file_is_refused() throws IOException {
    Files.write(file, new byte[] {(byte) 0xff, (byte) 0xfe, 0});

    assertThat(
            catchThrowableOfType(
                InvalidSettingException.class, () -> NodeConfig.load(file, Map.of(), Map.of())))
        .hasMessage("cannot read " + file + ": it is not UTF-8");
  }

  @Test
  void a_huge_file_is_refused_unread() {
    assertThat(refusal("#".repeat(1 << 21))).contains("too large");
  }

  @Test
  void an_explicitly_named_file_must_exist() {
    Path missing = directory.resolve("missing.toml");

    assertThat(
            catchThrowableOfType(
                InvalidSettingException.class, () -> NodeConfig.load(missing, Map.of(), Map.of())))
        .hasMessage("cannot read " + missing + ": there is no such file");
  }

  @Test
  void an_invalid_path_is_refused() {
    assertThat(refusal("data = \"a\\u0000b\"")).startsWith("data = ").contains("must be the name");
  }

  @Test
  void a_process_without_the_store_needs_a_cluster() {
    assertThat(refusal("roles = [\"http\"]"))
        .startsWith("roles = http (" + file + ") ")
        .contains("cluster.enabled");
    assertThat(load("roles = [\"http\"]\n" + cluster()).options().roles())
        .containsExactly(NodeRole.HTTP);
  }

  @Test
  void an_overlong_list_of_addresses_is_refused() {
    String many = "/ip4/10.0.0.1/tcp/1,".repeat(65);

    assertThat(refusal(Map.of("PARLEY_P2P_LISTEN", many)))
        .startsWith("p2p.listen = ")
        .endsWith("must name at most 64 addresses");
  }

  @Test
  void a_cluster_needs_a_secret() {
    assertThat(refusal("[cluster]\nenabled = true"))
        .contains("needs cluster.secret_file", "openssl rand")
        .hasLineCount(1);
  }

  @Test
  void a_cluster_listens_on_one_address() {
    for (String host : List.of("0.0.0.0", "::")) {
      assertThat(refusal(cluster() + "host = \"" + host + "\""))
          .startsWith("cluster.host = " + host)
          .contains("one address of this machine");
    }
  }

  @Test
  void a_malformed_member_of_a_cluster_is_refused() {
    for (String member : List.of("a:b", "a:0", "a:70000", "::1", "http://a")) {
      assertThat(refusal(cluster() + "members = [\"" + member + "\"]"))
          .startsWith("cluster.members = ")
          .contains("HOST or HOST:PORT");
    }
  }

  private String cluster() {
    return "[cluster]\nenabled = true\nsecret_file = \"" + secretFile() + "\"\n";
  }

  private Path secretFile() {
    try {
      Path secret = Files.createTempDirectory(directory, "cluster").resolve("secret");
      HexSecretFile.create(secret, new byte[32]);
      return secret;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void a_secret_that_others_can_read_or_guess_is_refused() throws IOException {
    Path secret = directory.resolve("secret");
    HexSecretFile.create(secret, new byte[8]);
    String toml = "[cluster]\nenabled = true\nsecret_file = \"" + secret + "\"";

    assertThat(refusal(toml)).contains("cluster.secret_file", "at least 32 hex digits");
    Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(refusal(toml)).contains("cluster.secret_file", "chmod 600");
    Files.delete(secret);
    assertThat(refusal(toml)).contains("cluster.secret_file", "there is no such file");
  }

  @Test
  void a_file_of_a_windows_editor_is_read() {
    assertThat(load("\ufeff[http]\r\n\tport\t=\t1111\r\n").options().http().port()).isEqualTo(1111);
  }

  @ParameterizedTest
  @CsvSource({
    "'port = 1', did you mean http.port?",
    "'[htp]\nport = 1', did you mean http.port?",
    "'[http]\nprot = 1', did you mean http.port?",
    "'http = 3000', but a table: put its settings below a line [http]",
    "'[http]\nport = 1\n[log]\n[http]\nport = 2', put the settings below the first one",
    "'[http]\nport = 1\nport = 2', change the first one",
    "'[http]\nhost = 127.0.0.1', put strings in quotes"
  })
  void a_typo_gets_a_suggestion(String toml, String hint) {
    assertThat(refusal(toml.replace("\\n", "\n"))).contains(hint).hasLineCount(1);
  }

  @Test
  void a_misspelt_variable_is_refused() {
    assertThat(refusal(Map.of("PARLEY_HTTP_PROT", "1"))).endsWith("did you mean PARLEY_HTTP_PORT?");
    // What Kubernetes sets for a service that is called parley.
    load("", Map.of("PARLEY_PORT", "tcp://10.0.0.1:3000", "PARLEY_SERVICE_HOST", "x"), Map.of());
  }

  @Test
  void a_node_that_only_dials_listens_nowhere() {
    assertThat(load("[p2p]\nlisten = []").options().network().listen()).isEmpty();
  }

  @Test
  void the_key_is_in_the_data_directory_unless_it_is_named() {
    assertThat(load("data = \"/d\"").options().keyFile()).isEqualTo(Path.of("/d/node.key"));
  }

  private static NodeConfig sameClock(NodeConfig config) {
    return new NodeConfig(
        config.options().withClock(null),
        config.cluster(),
        config.logLevel(),
        config.jsonLog(),
        config.ignored());
  }
}
