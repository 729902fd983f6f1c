package dev.parley.node.config;

import dev.parley.base.HostPort;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Warning;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/// The options of optional servers that start and stop with a node, and that the node knows nothing
/// else about. A program passes them to [NodeOptions#withExtensions]; from settings, an
/// [ExtensionProvider] creates them. Immutable.
public interface Extension {

  /// How many clients may be connected at once.
  int connections();

  /// A copy in which `fewer` has lowered each limit of connections.
  Extension withConnections(IntUnaryOperator fewer);

  /// The heap that the clients may take, in bytes.
  long heapBytes();

  /// The files needed besides client connections, if the process may open `limit` files.
  long reservedFiles(long limit);

  /// Creates the servers, without starting them.
  ///
  /// @param key the node's key
  /// @param meters the node's metrics
  Servers create(Vertx vertx, NodeOptions options, PrivateKey key, MeterRegistry meters);

  /// The servers of an extension in one node.
  interface Servers {

    /// Starts the extension's servers, after the store and before the HTTP server.
    Future<Void> open();

    /// Returns each server's listen address, by role name.
    Map<String, Listener> listeners();

    /// Returns the extension's health warnings. Does not block.
    List<Warning> warnings();

    /// Stops the extension's servers. Also called if [#open] has failed.
    Future<Void> close();
  }

  record Listener(String scheme, String host, int port) {

    public String url() {
      return scheme + "://" + HostPort.inUrl(host) + ":" + port;
    }
  }
}
