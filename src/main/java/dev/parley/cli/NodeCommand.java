package dev.parley.cli;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.node.DemosServerOptions;
import dev.parley.node.HostPort;
import dev.parley.node.NodeConfig;
import dev.parley.node.NodeRole;
import dev.parley.node.Parley;
import dev.parley.node.cluster.Cluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley node}: runs a node until it is stopped. */
@Command(name = "node", description = "Run a node.", mixinStandardHelpOptions = false)
final class NodeCommand implements Callable<Integer> {

  private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

  /** The command's result when the node has started and keeps running. */
  static final int RUNS_ON = -1;

  private static final int SHUTDOWN_SECONDS = 30;

  @Spec private CommandSpec spec;

  private volatile boolean started;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The configuration file (default: conf/node.toml, if it exists).")
  private Path config;

  @Option(names = "--data", paramLabel = "DIR", description = "The node's data directory.")
  private String data;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "The address for clients; port 0 chooses a free port.")
  private String http;

  @Option(
      names = "--p2p",
      paramLabel = "MULTIADDR",
      description = "An address for peers; repeatable. Port 0 chooses a free port.")
  private List<String> p2p;

  @Option(
      names = "--bootstrap",
      paramLabel = "MULTIADDR",
      description = "The address of a first peer, with its /p2p/…; repeatable.")
  private List<String> bootstrap;

  @Option(
      names = "--roles",
      paramLabel = "ROLE,…",
      description = "The services of this process: store, http, p2p, demos-signaling, demos-l2ps.")
  private String roles;

  @Override
  public Integer call() throws Exception {
    NodeConfig settings = NodeConfig.load(config, System.getenv(), flags());
    Logging.configure(settings.logLevel(), settings.jsonLog());
    Logging.watchErrors(this::endUnlessStarted);
    NativeLibraries.loadAll(settings.options().data());
    LOG.info("signatures by {}", Secp256k1.load().name());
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
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(vertx, node), "parley-stop"));
    started = true;
    announce("ready" + addresses(settings, node));
    inviteOperator(settings, node);
    return RUNS_ON;
  }

  private void unhandled(Throwable failure) {
    LOG.error("this is a bug, please report it", failure);
  }

  private void endUnlessStarted(Error error) {
    if (!started) {
      Main.end(error);
    }
  }

  /** Prints the ready line. If that fails, the node keeps running. */
  private void announce(String ready) {
    try {
      spec.commandLine().getOut().println(ready);
      spec.commandLine().getOut().flush();
    } catch (StandardOutput.Broken e) {
      LOG.warn("the node runs, but {}: {}", e.getMessage(), ready);
    }
  }

  private static void inviteOperator(NodeConfig settings, Parley node) {
    if (node.operatorCode() != null) {
      LOG.info(
          "become this node's operator: open {}/#operator and enter {}",
          url(settings, node),
          node.operatorCode());
    }
  }

  private static String url(NodeConfig settings, Parley node) {
    return "http://" + HostPort.inUrl(settings.options().http().host()) + ":" + node.httpPort();
  }

  private Map<String, String> flags() {
    Map<String, String> flags = new HashMap<>();
    if (http != null) {
      HostPort address = HostPort.parse(http);
      if (address == null) {
        throw new ParameterException(spec.commandLine(), "--http must be HOST:PORT, not " + http);
      }
      flags.put("http.host", address.host());
      flags.put("http.port", String.valueOf(address.port()));
    }
    if (data != null) {
      flags.put("data", data);
    }
    if (p2p != null) {
      flags.put("p2p.listen", String.join(",", p2p));
    }
    if (bootstrap != null) {
      flags.put("p2p.bootstrap", String.join(",", bootstrap));
    }
    if (roles != null) {
      flags.put("roles", roles);
    }
    return flags;
  }

  private static Future<Vertx> vertx(NodeConfig settings) {
    VertxOptions options =
        new VertxOptions()
            .setPreferNativeTransport(true)
            // Vert.x's file cache isn't needed, and would use the temporary directory.
            .setFileSystemOptions(
                new FileSystemOptions()
                    .setFileCachingEnabled(false)
                    .setClassPathResolvingEnabled(false))
            .setMaxEventLoopExecuteTime(100)
            .setMaxEventLoopExecuteTimeUnit(TimeUnit.MILLISECONDS);
    return settings
        .cluster()
        .map(cluster -> Cluster.join(options, cluster))
        .orElseGet(() -> Future.succeededFuture(Vertx.vertx(options)));
  }

  private static String addresses(NodeConfig settings, Parley node) {
    String listening = node.httpPort() < 0 ? "" : " http=" + url(settings, node);
    String met = node.peerAddresses().isEmpty() ? "" : " p2p=" + node.peerAddresses().get(0);
    return listening + met + demos(settings, node) + " node=" + node.peerId();
  }

  private static String demos(NodeConfig settings, Parley node) {
    DemosServerOptions demos = settings.options().demos();
    return demos(node, NodeRole.DEMOS_SIGNALING, demos.signaling().sockets().host())
        + demos(node, NodeRole.DEMOS_L2PS, demos.l2ps().sockets().host());
  }

  private static String demos(Parley node, NodeRole role, String host) {
    Integer port = node.demosPorts().get(role.wireName());
    return port == null ? "" : " " + role.wireName() + "=ws://" + HostPort.inUrl(host) + ":" + port;
  }

  /** Shutdown hook: stops the node. The exit code is 0 after a clean stop, whatever the signal. */
  private static void stop(Vertx vertx, Parley node) {
    int code = 0;
    try {
      node.close().eventually(vertx::close).await(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    } catch (Exception e) {
      System.err.println("parley node: did not stop cleanly: " + e.getMessage());
      code = 1;
    } catch (LinkageError e) {
      System.err.println(
          "parley node: did not stop cleanly, because its jar was replaced while it ran");
      code = 1;
    }
    Runtime.getRuntime().halt(code);
  }
}
