package dev.parley.node.config;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpOptions.OperationsListener;
import dev.parley.node.http.api.OtherNode;
import dev.parley.node.http.events.EventStreamLimits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.http.tls.HttpsOptions;
import dev.parley.node.pool.PoolOptions;
import dev.parley.node.push.PushOptions;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The settings of a node: built-in defaults, then a TOML file, then `PARLEY_…` variables, then
/// flags.
///
/// @param options the options of the node
/// @param cluster how its Vert.x joins a cluster; empty if it does not
/// @param logLevel the level of all loggers
/// @param jsonLog whether log lines are JSON objects
/// @param ignored the settings that may have no effect
public record NodeConfig(
    NodeOptions options,
    Optional<ClusterOptions> cluster,
    String logLevel,
    boolean jsonLog,
    List<IgnoredSettings> ignored) {

  /// The configuration file that is read if it exists and no other is given.
  public static final Path DEFAULT_FILE = Path.of("conf", "node.toml");

  private static final String VARIABLE = "PARLEY_";
  private static final String FILE_VARIABLE = VARIABLE + "CONFIG";
  private static final long MIB = 1 << 20;
  private static final long MAX_FILE_BYTES = MIB;
  private static final Pattern HOST_NAME = Pattern.compile("(?i)([a-z0-9-]+\\.)+[a-z][a-z0-9-]*");
  private static final Pattern CONTACT = Pattern.compile("(mailto:|https://)\\S+");
  private static final Set<String> LEVELS = Set.of("error", "warn", "info", "debug", "trace");

  /// The tables that configure the whole process, which an embedded node leaves alone.
  private static final List<String> PROCESS_TABLES = List.of("log", "cluster");

  /// A token bucket holds the requests of this many seconds.
  private static final int BURST_SECONDS = 5;

  private enum LogFormat {
    TEXT,
    JSON
  }

  /// Reads the settings.
  ///
  /// @param file a TOML file, null for that of `PARLEY_CONFIG`, or else [#DEFAULT_FILE] if there is
  ///   one
  /// @param environment environment variables; only `PARLEY_…` and declared aliases are used
  /// @param flags values by the name of the setting, such as `http.port`
  /// @throws InvalidSettingException for the first invalid setting
  public static NodeConfig load(
      @Nullable Path file, Map<String, String> environment, Map<String, String> flags) {
    Settings settings = new Settings();
    // The first pass collects the names of all settings.
    read(settings);
    readFile(file == null ? file(environment) : file, settings);
    readEnvironment(environment, settings);
    flags.forEach((name, value) -> settings.put(name, value, "flag"));
    return read(settings);
  }

  /// The lines for the log about the settings that a node with this access ignores.
  public List<String> ignoredAt(Access access) {
    return ignored.stream()
        .filter(one -> one.at().contains(access))
        .map(IgnoredSettings::text)
        .toList();
  }

  /// The file to read unless a flag names one.
  static @Nullable Path file(Map<String, String> environment) {
    String named = environment.getOrDefault(FILE_VARIABLE, "");
    if (!named.isEmpty()) {
      return Path.of(named);
    }
    return Files.exists(DEFAULT_FILE) ? DEFAULT_FILE : null;
  }

  static String variable(String name) {
    return VARIABLE + name.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /// See [NodeOptions#fromJson].
  static NodeOptions options(JsonObject json) {
    for (String table : PROCESS_TABLES) {
      if (json.fieldNames().stream().anyMatch(name -> (name + ".").startsWith(table + "."))) {
        throw new InvalidSettingException(
            String.format(
                Locale.ROOT,
                "%s (JSON) is not a setting of an embedded node: the application sets up logging and"
                    + " the cluster",
                table));
      }
    }
    Settings settings = new Settings();
    // The first pass collects the names of all settings.
    options(settings);
    flatten("", DatabindCodec.mapper().valueToTree(json), Settings.JSON, settings);
    settings.refuseUnknown();
    return options(settings);
  }

  static void readFile(@Nullable Path file, Settings settings) {
    if (file == null) {
      return;
    }
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new InvalidSettingException(file + " is too large for a configuration file");
      }
      String toml = Files.readString(file);
      // Windows editors write a byte order mark.
      String text = toml.startsWith("\ufeff") ? toml.substring(1) : toml;
      flatten("", new TomlMapper().readTree(text), file.toString(), settings);
    } catch (JsonProcessingException e) {
      int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
      String problem = e.getOriginalMessage().lines().findFirst().orElse("");
      throw new InvalidSettingException(
          String.format(Locale.ROOT, "%s, line %d: %s; %s", file, line, problem, advice(problem)));
    } catch (IOException e) {
      throw new InvalidSettingException("cannot read " + file + ": " + FailureText.of(e));
    }
    settings.refuseUnknown();
  }

  private static String advice(String problem) {
    if (problem.startsWith("Table redefined")) {
      return "a line such as [http] may appear only once: put the settings below the first one";
    }
    return problem.startsWith("Duplicate key")
        ? "a setting may appear only once: change the first one"
        : "put strings in quotes, lists in brackets";
  }

  private static void flatten(String prefix, JsonNode node, String source, Settings settings) {
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      String name = prefix + field.getKey();
      JsonNode value = field.getValue();
      boolean isSetting = settings.known().contains(name);
      boolean isKnown = isSetting || settings.isTable(name);
      if (value.isObject() && isSetting) {
        throw new InvalidSettingException(
            String.format(Locale.ROOT, "%s (%s) must not be a table", name, source));
      } else if (value.isObject() && (isKnown || !value.isEmpty())) {
        flatten(name + ".", value, source, settings);
      } else if (value.isArray() && isSetting) {
        settings.put(name, items(name, value, source), source);
      } else if (!(value.isNull() && isKnown)) {
        settings.put(name, value.asText(), source);
      }
    }
  }

  private static List<String> items(String name, JsonNode array, String source) {
    List<String> items = new ArrayList<>();
    for (JsonNode item : array) {
      if (item.isNull() || item.asText().isBlank()) {
        throw new InvalidSettingException(
            String.format(
                Locale.ROOT, "%s (%s) must be a list of strings that are not empty", name, source));
      }
      items.add(item.asText().trim());
    }
    return items;
  }

  /// Ignores unknown variables, because container platforms add some with the same prefix; but one
  /// that is almost the name of a setting is reported as a typo.
  static void readEnvironment(Map<String, String> environment, Settings settings) {
    settings.readVariableAliases(environment);
    Set<String> variables = new TreeSet<>();
    for (String name : settings.known()) {
      String variable = variable(name);
      variables.add(variable);
      String value = environment.get(variable);
      if (value != null) {
        settings.put(name, value, variable);
      }
    }
    for (String name : environment.keySet()) {
      if (name.startsWith(VARIABLE) && !variables.contains(name)) {
        SpellingSuggestion.typo(name, variables)
            .ifPresent(meant -> {
              throw new InvalidSettingException(
                  String.format(
                      Locale.ROOT,
                      "%s (environment) is not a setting; did you mean %s?",
                      name,
                      meant));
            });
      }
    }
  }

  static NodeConfig read(Settings settings) {
    NodeOptions options = options(settings);
    Optional<ClusterOptions> cluster = ClusterSettings.read(settings);
    if (cluster.isEmpty() && !NodeRole.standAlone(options.roles())) {
      throw settings.wrong("roles", "must contain store unless cluster.enabled is true");
    }
    if (options.http().pool().secret() != null
        && !options.roles().containsAll(Set.of(NodeRole.HTTP, NodeRole.P2P))) {
      throw settings.wrong("roles", "must contain http and p2p if http.pool_secret is set");
    }
    String level = settings.text("log.level", "info");
    if (!LEVELS.contains(level)) {
      throw settings.wrong("log.level", "must be one of error, warn, info, debug, trace");
    }
    boolean json = settings.choice("log.format", LogFormat.TEXT, LogFormat.class) == LogFormat.JSON;
    IgnoredSettings.mark(settings, options, cluster.isPresent());
    return new NodeConfig(options, cluster, level, json, settings.ignored());
  }

  private static NodeOptions options(Settings settings) {
    Path data = settings.path("data", Path.of("./data"));
    List<ExtensionProvider> providers = ExtensionProvider.all();
    List<String> roles = roleNames(settings, providers);
    return new NodeOptions(
        data,
        keyFile(settings, data),
        ownRoles(roles),
        http(settings),
        push(settings, PushOptions.DEFAULT),
        TurnSettings.read(settings),
        store(settings, data),
        BackupOptions.read(settings),
        P2pSettings.read(settings),
        MembershipSettings.read(settings),
        providers.stream().flatMap(one -> one.read(settings, roles).stream()).toList(),
        settings.list("operators", List.of(), Address::parse, "addresses of users"),
        null,
        InstantSource.system(),
        null);
  }

  static Path keyFile(Settings settings, Path data) {
    boolean own = settings.text("node.key_file", "").isEmpty();
    return requireNonNull(
        own ? data.resolve(DataSettings.KEY_FILE) : settings.path("node.key_file", null));
  }

  private static List<String> roleNames(Settings settings, List<ExtensionProvider> providers) {
    List<String> known = NodeRole.names(providers);
    List<String> roles = settings.list("roles", List.of("store", "http", "p2p"));
    if (!known.containsAll(roles)) {
      throw settings.wrong("roles", "must be one of " + String.join(", ", known));
    }
    if (roles.isEmpty()) {
      throw settings.wrong("roles", "must name at least one of " + String.join(", ", known));
    }
    return roles;
  }

  /// The roles that are not those of an extension.
  private static Set<NodeRole> ownRoles(List<String> names) {
    Set<NodeRole> roles = EnumSet.allOf(NodeRole.class);
    roles.removeIf(role -> !names.contains(role.wireName()));
    return roles;
  }

  private static HttpOptions http(Settings settings) {
    HttpOptions defaults = HttpOptions.defaults();
    String host = settings.text("http.host", defaults.host());
    if (host.isBlank()) {
      throw settings.wrong("http.host", "must be a host name or an IP address");
    }
    int port = settings.integer("http.port", defaults.port(), 0, 65_535);
    int instances = settings.integer("http.instances", 0, 0, 1_024);
    HttpsOptions https = HttpsSettings.read(settings);
    HttpLimits limits =
        limits(settings, https.isOn() ? defaults.limits().forTls() : defaults.limits());
    return new HttpOptions(
        settings.flag("http.listen", defaults.listens()),
        defaults.access(),
        host,
        port,
        instances == 0 ? defaults.instances() : instances,
        limits,
        streams(limits, defaults.streams()),
        rate(settings, "address", defaults.perAddress()),
        rate(settings, "ip", defaults.perIp()),
        settings.number(
                "http.limits.ip_mb_per_day", defaults.ipBytesPerDay() / 1_000_000, 0, 1_000_000)
            * 1_000_000,
        settings.flag("http.trust_forwarded_for", defaults.trustForwardedFor()),
        settings.list("http.cors_origins", defaults.corsOrigins()),
        otherNodes(settings),
        settings.flag("http.show_peers", defaults.showPeers()),
        operations(settings, new HostPort(host, port)),
        https,
        pool(settings));
  }

  /// Reads the pool settings. Errors omit the secret's value.
  private static PoolOptions pool(Settings settings) {
    int drain = settings.integer("http.drain_seconds", 0, 0, 300);
    String secret = settings.text("http.pool_secret", "").strip();
    if (!secret.isEmpty() && secret.length() < PoolOptions.MIN_SECRET_CHARS) {
      throw new InvalidSettingException(
          String.format(
              Locale.ROOT,
              "http.pool_secret must have at least %d characters: make one with `openssl rand -hex 32`",
              PoolOptions.MIN_SECRET_CHARS));
    }
    return new PoolOptions(Duration.ofSeconds(drain), secret.isEmpty() ? null : secret);
  }

  private static List<OtherNode> otherNodes(Settings settings) {
    List<String> listed = settings.list("http.other_nodes", List.of());
    try {
      return listed.stream().map(OtherNode::parse).toList();
    } catch (IllegalArgumentException _) {
      throw settings.wrong(
          "http.other_nodes",
          "must be URLs with a peer id, such as https://b.example.org#16Uiu2HAm…");
    }
  }

  private static PushOptions push(Settings settings, PushOptions defaults) {
    List<String> hosts = settings.list("http.push_hosts", defaults.hosts());
    if (!hosts.stream().allMatch(host -> HOST_NAME.matcher(host).matches())) {
      throw settings.wrong("http.push_hosts", "must be names such as push.example.org");
    }
    String contact = settings.text("http.push_contact", defaults.contact());
    if (!contact.isEmpty() && !CONTACT.matcher(contact).matches()) {
      throw settings.wrong(
          "http.push_contact", "must begin with mailto: or https:, and have no blanks");
    }
    return defaults.withServices(hosts, contact);
  }

  private static HttpLimits limits(Settings settings, HttpLimits defaults) {
    int connections = settings.integer("http.connections", 0, 0, 1_000_000);
    Duration idle = settings.duration("http.idle_timeout", defaults.idle(), Duration.ofHours(1));
    return defaults
        .withConnections(
            connections == 0 ? defaults.connections() : connections,
            settings.integer(
                "http.limits.ip_connections", defaults.connectionsPerIp(), 1, 1_000_000))
        .withTimes(idle, Collections.min(List.of(idle, defaults.request())));
  }

  /// Limits the event streams per IP address, reserving a quarter of its connections for requests.
  private static EventStreamLimits streams(HttpLimits limits, EventStreamLimits defaults) {
    int connections = limits.connectionsPerIp();
    return defaults.withCounts(defaults.perUser(), connections - connections / 4);
  }

  private static RateLimit rate(Settings settings, String who, RateLimit defaults) {
    int rate =
        settings.integer("http.limits." + who + "_rate", defaults.perSecond(), 0, 1_000_000_000);
    long burst = Math.min(Integer.MAX_VALUE, (long) rate * BURST_SECONDS);
    return new RateLimit(rate, rate == 0 ? defaults.burst() : (int) burst);
  }

  private static @Nullable OperationsListener operations(Settings settings, HostPort clients) {
    String listen = settings.text("http.metrics_listen", "");
    if (listen.isEmpty()) {
      return null;
    }
    HostPort address = HostPort.parse(listen);
    if (address == null) {
      throw settings.wrong("http.metrics_listen", "must be HOST:PORT");
    }
    if (address.equals(clients) && address.port() != 0) {
      throw settings.wrong("http.metrics_listen", "must not be where clients are served");
    }
    return new OperationsListener(address.host(), address.port());
  }

  static StoreOptions store(Settings settings, Path data) {
    StoreOptions defaults = StoreOptions.at(NodeOptions.database(data));
    long given = settings.number("store.cache_mb", 0, 0, 1 << 20);
    if (given > 0 && given < 8) {
      throw settings.wrong("store.cache_mb", "must be 0, or at least 8");
    }
    long cache = given == 0 ? defaults.cacheBytes() / MIB : given;
    return new StoreOptions(
        defaults.directory(),
        settings.choice("store.durability", defaults.durability(), Durability.class),
        defaults.flushInterval(),
        defaults.queueLimit(),
        defaults.readers(),
        cache * MIB,
        Math.min(defaults.writeBufferBytes(), cache * MIB / 2),
        settings.number("store.min_free_disk_mb", defaults.minFreeDiskBytes() / MIB, 0, 1 << 30)
            * MIB,
        Duration.ofDays(
            settings.integer(
                "store.retention_days", (int) defaults.retention().toDays(), 1, 36_500)),
        new StoreOptions.Files(
            Duration.ofDays(
                settings.integer(
                    "store.file_days", (int) defaults.files().retention().toDays(), 0, 36_500)),
            settings.number("store.largest_file_mb", defaults.files().largest() / MIB, 0, 2_048)
                * MIB),
        defaults.maxReplayBytes(),
        null);
  }
}
