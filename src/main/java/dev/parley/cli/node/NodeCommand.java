package dev.parley.cli.node;

import dev.parley.base.HostPort;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.FailureHandler;
import dev.parley.cli.shell.Logging;
import dev.parley.cli.shell.NativeLibraries;
import dev.parley.cli.shell.StandardOutput;
import dev.parley.node.Parley;
import dev.parley.node.cluster.Cluster;
import dev.parley.node.config.ExtensionProvider;
import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.config.OperatorKey;
import dev.parley.node.config.UrlFile;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// `parley node`: runs a node until it is stopped.
public final class NodeCommand extends Command implements Callable<Integer> {

  /// The command's result when the node has started and keeps running.
  public static final int RUNS_ON = -1;

  private static final int SHUTDOWN_SECONDS = 30;

  private final Argument<@Nullable Path> config =
      option(
          "--config",
          "FILE",
          Path.class,
          "The configuration file (default: PARLEY_CONFIG, or else conf/node.toml if it exists).");
  private final Argument<@Nullable String> data =
      option("--data", "DIR", String.class, "The node's data directory (default: data).");
  private final Argument<@Nullable String> domain =
      option(
          "--domain",
          "NAME",
          String.class,
          "Serve HTTPS at this name or IP address, with a certificate that the node gets and"
              + " renews by itself.");
  private final Argument<Boolean> isPrivate =
      flag(
          "--private",
          "Create a private network, which only invited people and nodes can use. This is the"
              + " default if other machines can reach the node.");
  private final Argument<@Nullable String> join =
      option(
          "--join",
          "LINK",
          String.class,
          "Join a private network by a link that is for a node.",
          "Other users of the machine can see a command line, so prefer PARLEY_JOIN.");
  private final Argument<Boolean> isOpen =
      flag("--open", "Let everybody who reaches the node use it, people and nodes.");
  private final Argument<@Nullable String> networkName =
      option(
          "--network-name",
          "NAME",
          String.class,
          "The name of the private network that this node creates (default: Parley).");
  private final Argument<@Nullable String> name =
      option("--name", "NAME", String.class, "This node's name in the network's list of nodes.");
  private final Argument<@Nullable String> url =
      option(
          "--url",
          "URL",
          String.class,
          "Where people reach this node, for links: https://chat.example.org.");
  private final Argument<@Nullable String> http =
      option(
          "--http",
          "HOST:PORT",
          String.class,
          "The address for clients (default: 127.0.0.1:3000). Port 0 chooses a free port.");
  private final Argument<List<String>> p2p =
      repeatableOption(
          "--p2p",
          "MULTIADDR",
          String.class,
          "An address for peers (default: /ip4/127.0.0.1/tcp/4001); repeatable. Port 0 chooses a free port.");
  private final Argument<List<String>> bootstrap =
      repeatableOption(
          "--bootstrap",
          "URL",
          String.class,
          "A bootstrap peer: its URL, or a multiaddress with its /p2p/…; repeatable.");
  private final Argument<@Nullable String> roles =
      option(
          "--roles",
          "ROLE,…",
          String.class,
          String.format(
              Locale.ROOT,
              "The services of this process: %s.",
              String.join(", ", NodeRole.names(ExtensionProvider.all()))));

  private volatile boolean started;

  public NodeCommand() {
    super("Run a node.");
  }

  @Override
  public Integer call() throws Exception {
    NodeConfig settings = NodeConfig.load(config.get(), System.getenv(), flags());
    Logging.configure(settings.logLevel(), settings.jsonLog());
    settings.cluster().ifPresent(_ -> Logging.silenceClusterConnections());
    Logging.watchErrors(this::endUnlessStarted);
    NativeLibraries.loadAll(settings.options().data());
    Secp256k1 signatures = Secp256k1.load();
    log()
        .atLevel(signatures.isNative() ? Level.DEBUG : Level.INFO)
        .log("signatures by {}", signatures.name());
    Vertx vertx = vertx(settings).await(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    BlockedThreads.report(vertx);
    vertx.exceptionHandler(this::unhandled);
    Parley node;
    try {
      node = Parley.create(vertx, settings.options().withLog(Logging.control())).await();
    } catch (Exception e) {
      vertx.close().await(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
      throw e;
    }
    long stopSeconds = SHUTDOWN_SECONDS + settings.options().http().pool().drain().toSeconds();
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> stop(vertx, node, stopSeconds), "parley-stop"));
    started = true;
    settings.ignoredAt(node.access()).forEach(log()::warn);
    announce("ready" + addresses(settings, node));
    if (!node.certified().isComplete()) {
      announce(
          String.format(
              Locale.ROOT,
              "waiting for the certificate: %s does not work yet%s",
              page(settings.options(), node),
              node.firstLink() == null ? "" : "; the first link follows when it does"));
    }
    node.certified().onSuccess(_ -> invite(settings, node));
    return RUNS_ON;
  }

  private void invite(NodeConfig settings, Parley node) {
    if (node.firstLink() != null) {
      announce("become the network's first admin: open " + node.firstLink().url());
    }
    inviteOperator(settings, node);
    if (node.access() == Access.LOCAL && node.httpPort() >= 0) {
      announce("Parley is running. Open " + page(settings.options(), node) + " in your browser.");
    }
  }

  /// Looks up the logger lazily, since printing the help also creates this command and should not
  /// initialize logging.
  private static Logger log() {
    return LoggerFactory.getLogger(NodeCommand.class);
  }

  private void unhandled(Throwable failure) {
    log().error("this is a bug, please report it", failure);
  }

  private void endUnlessStarted(Error error) {
    if (!started) {
      FailureHandler.halt(error);
    }
  }

  /// Prints a line for the operator. If that fails, the node keeps running.
  private void announce(String line) {
    try {
      out().println(line);
      out().flush();
    } catch (StandardOutput.Broken e) {
      log().warn("the node runs, but {}: {}", e.getMessage(), line);
    }
  }

  private static void inviteOperator(NodeConfig settings, Parley node) {
    if (node.operatorCode() != null && (node.httpPort() >= 0 || node.httpsPort() >= 0)) {
      log()
          .info(
              "become this node's operator: open {}/#operator and enter {}",
              page(settings.options(), node),
              node.operatorCode());
    }
  }

  /// Returns the web client's URL. It must be the public origin, since a browser stores the user's
  /// key per origin.
  private static String page(NodeOptions options, Parley node) {
    if (options.membership().url() != null) {
      return options.membership().url().toString().replaceFirst("/$", "");
    }
    if (node.httpsPort() >= 0) {
      return options.http().https().url(node.httpsPort()).toString();
    }
    return options.http().trustForwardedFor()
        ? "https://YOUR-DOMAIN"
        : UrlFile.localUrl(options.http().host(), node.httpPort());
  }

  private static String url(NodeConfig settings, Parley node) {
    return "http://" + HostPort.inUrl(settings.options().http().host()) + ":" + node.httpPort();
  }

  private Map<String, String> flags() {
    Map<String, String> flags = new HashMap<>();
    if (http.get() != null) {
      HostPort address = HostPort.parse(http.get());
      if (address == null) {
        throw wrongUsage("--http must be HOST:PORT, not " + http.get());
      }
      flags.put("http.host", address.host());
      flags.put("http.port", String.valueOf(address.port()));
    }
    if (isOpen.get() && (isPrivate.get() || join.get() != null)) {
      throw wrongUsage("--open cannot be combined with --private or --join");
    }
    if (isOpen.get() || isPrivate.get()) {
      flags.put("access", isOpen.get() ? "open" : "private");
    }
    flags.put("data", data.get());
    flags.put("domain", domain.get());
    flags.put("roles", roles.get());
    flags.put("join", join.get());
    flags.put("network_name", networkName.get());
    flags.put("node.name", name.get());
    flags.put("http.url", url.get());
    if (!p2p.get().isEmpty()) {
      flags.put("p2p.listen", String.join(",", p2p.get()));
    }
    if (!bootstrap.get().isEmpty()) {
      flags.put("p2p.bootstrap", String.join(",", bootstrap.get()));
    }
    flags.values().removeIf(Objects::isNull);
    return flags;
  }

  private static Future<Vertx> vertx(NodeConfig settings) {
    settings
        .cluster()
        .map(cluster -> cluster.secret().operatorSecret())
        .ifPresent(secret -> OperatorKey.saveSecret(settings.options().data(), secret));
    VertxOptions options = vertxOptions(settings.options().http().instances());
    return settings
        .cluster()
        .map(cluster -> Cluster.join(options, cluster))
        .orElseGet(() -> Future.succeededFuture(Vertx.vertx(options)));
  }

  static VertxOptions vertxOptions(int apiVerticles) {
    return new VertxOptions()
        .setPreferNativeTransport(true)
        // The default is two for each core, which further API verticles would have to share.
        .setEventLoopPoolSize(Math.max(VertxOptions.DEFAULT_EVENT_LOOP_POOL_SIZE, 2 * apiVerticles))
        // Disables Vert.x's file cache, which isn't needed and would use the temporary directory.
        .setFileSystemOptions(
            new FileSystemOptions()
                .setFileCachingEnabled(false)
                .setClassPathResolvingEnabled(false))
        .setMaxEventLoopExecuteTime(100)
        .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS);
  }

  private static String addresses(NodeConfig settings, Parley node) {
    String listening = node.httpPort() < 0 ? "" : " http=" + url(settings, node);
    if (node.httpsPort() >= 0) {
      listening += " https=" + settings.options().http().https().url(node.httpsPort());
    }
    String met = node.peerAddresses().isEmpty() ? "" : " p2p=" + node.peerAddresses().getFirst();
    StringBuilder others = new StringBuilder();
    node.listeners().forEach((role, at) -> others.append(" " + role + "=" + at));
    return listening + met + others + " node=" + node.peerId();
  }

  /// Shutdown hook: stops the node. The exit code is 0 after a clean stop, whatever the signal.
  private static void stop(Vertx vertx, Parley node, long seconds) {
    int code = 0;
    try {
      node.close().eventually(vertx::close).await(seconds, TimeUnit.SECONDS);
      if (archivesClassesAtExit()) {
        log()
            .info(
                "stopped; writing a class archive for faster starts, once. This can take half a minute");
      }
    } catch (TimeoutException _) {
      System.err.println("parley node: did not stop cleanly within " + seconds + " seconds");
      code = 1;
    } catch (Exception e) {
      System.err.println("parley node: did not stop cleanly: " + e.getMessage());
      code = 1;
    } catch (LinkageError _) {
      System.err.println(
          "parley node: did not stop cleanly, because its jar was replaced while it ran");
      code = 1;
    }
    Runtime.getRuntime().halt(code);
  }

  /// Whether the launcher has asked Java for a class archive, which delays the exit.
  private static boolean archivesClassesAtExit() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> argument.startsWith("-XX:ArchiveClassesAtExit="));
  }
}
