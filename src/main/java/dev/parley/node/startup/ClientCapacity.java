package dev.parley.node.startup;

import dev.parley.node.config.Extension;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.node.turn.TurnForwarder;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Lowers the limits of client connections to fit the process's limit of open files, and warns if
/// the heap is too small. Files for the database, the peers and the log are reserved first.
final class ClientCapacity {

  /// The file descriptors reserved for the JVM, the event loops and the log.
  private static final int RUNTIME_FILES = 128;

  /// The file descriptors reserved for peer connections that are opening or closing.
  private static final int CHANGING_PEERS = 32;

  private static final int MIN_CLIENTS = 16;

  private final long files;
  private final long heap;
  private final Consumer<String> warning;

  /// @param files the process's file descriptor limit
  /// @param heap the maximum heap in bytes
  /// @param warning receives warnings for the operator
  ClientCapacity(long files, long heap, Consumer<String> warning) {
    this.files = files;
    this.heap = heap;
    this.warning = warning;
  }

  /// Returns the options with their connection limits lowered to fit the file descriptor limit.
  NodeOptions fit(NodeOptions options) {
    warnOfHeap(options);
    long wanted = wanted(options);
    long left = Math.max(MIN_CLIENTS, files - reserved(options, files));
    if (wanted <= left) {
      return options;
    }
    NodeOptions fitted = shared(options, (double) left / wanted);
    if (left == MIN_CLIENTS) {
      warning.accept(
          "the limit of open files is "
              + files
              + ", too few for a node: raise it (ulimit -n, or LimitNOFILE with systemd)");
    } else if (hasOwnConnectionLimit(options)) {
      warning.accept(
          String.format(
              Locale.ROOT,
              "http.connections is %d, but the limit of open files (ulimit -n) is %d, which allows %d: raise that limit to %d, or lower http.connections",
              options.http().limits().connections(),
              files,
              fitted.http().limits().connections(),
              wanted + reserved(options, Long.MAX_VALUE)));
    }
    return fitted;
  }

  /// The default follows the heap and promises nothing, so lowering it deserves no warning.
  private static boolean hasOwnConnectionLimit(NodeOptions options) {
    HttpLimits defaults = HttpLimits.defaults();
    int connections = options.http().limits().connections();
    return options.roles().contains(NodeRole.HTTP)
        && connections != defaults.connections()
        && connections != defaults.forTls().connections();
  }

  private void warnOfHeap(NodeOptions options) {
    long needed = HttpLimits.NODE_BYTES;
    if (options.roles().contains(NodeRole.HTTP)) {
      HttpLimits http = options.http().limits();
      boolean hasTls = options.http().https().isOn();
      long each = hasTls ? HttpLimits.TLS_CONNECTION_BYTES : HttpLimits.CONNECTION_BYTES;
      needed += http.memoryBytes() + http.connections() * each;
    }
    needed += options.extensions().stream().mapToLong(Extension::heapBytes).sum();
    if (needed > heap) {
      warning.accept(
          String.format(
              Locale.ROOT,
              "the heap of %d MiB is too small for as many clients as the settings allow:"
                  + " start Java with -Xmx%dm or lower http.connections",
              heap >> 20,
              (needed >> 20) + 1));
    }
  }

  private static long wanted(NodeOptions options) {
    long http = options.roles().contains(NodeRole.HTTP) ? options.http().limits().connections() : 0;
    if (http > 0 && options.http().https().isOn()) {
      HttpLimits limits = options.http().limits();
      http += limits.handshakes();
      if (options.turn().backend() != null) {
        // A forwarded connection has a second socket, also while it counts as a handshake.
        http += limits.handshakes() + 2L * TurnForwarder.maxConnections(limits);
      }
    }
    return http + options.extensions().stream().mapToLong(Extension::connections).sum();
  }

  /// The files needed besides client connections, if the process may open `limit` files.
  private static long reserved(NodeOptions options, long limit) {
    long reserved = RUNTIME_FILES;
    if (options.roles().contains(NodeRole.STORE)) {
      reserved += OpenFiles.ofDatabase(limit);
    }
    for (Extension extension : options.extensions()) {
      reserved += extension.reservedFiles(limit);
    }
    if (options.roles().contains(NodeRole.P2P)) {
      reserved += options.network().limits().highWater() + CHANGING_PEERS;
    }
    return reserved;
  }

  private static NodeOptions shared(NodeOptions options, double share) {
    HttpLimits http = options.http().limits();
    HttpLimits fewer =
        http.withConnections(part(http.connections(), share), http.connectionsPerIp());
    List<Extension> extensions =
        options.extensions().stream()
            .map(one -> one.withConnections(clients -> part(clients, share)))
            .toList();
    return options.withHttp(options.http().withLimits(fewer)).withExtensions(extensions);
  }

  private static int part(int clients, double share) {
    return Math.max(MIN_CLIENTS, (int) (clients * share));
  }
}
