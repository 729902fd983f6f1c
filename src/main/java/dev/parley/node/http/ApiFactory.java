package dev.parley.node.http;

import dev.parley.node.http.events.EventStreams;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.server.RequestPipeline;
import dev.parley.node.http.tls.TlsPort;
import io.vertx.core.Deployable;
import java.util.List;

/// What [HttpService] serves. The parts of the API are not thread-safe, so each event loop creates
/// its own. The package `startup` implements this, and wires the routes.
public interface ApiFactory {

  /// Creates the event streams of the caller's event loop.
  EventStreams streams();

  /// Creates the whole API for the caller's event loop, on the node's own server.
  RequestPipeline api(EventStreams streams);

  /// Creates the API for an embedding application's server, which may listen on any interface.
  RequestPipeline mountedApi(EventStreams streams);

  /// Creates the metrics and the probes for the caller's event loop.
  RequestPipeline monitoring();

  /// Creates the verticles that work in the background: health checks, notifications, the roster.
  List<Deployable> backgroundVerticles();

  HttpMetrics metrics();

  /// Returns the TLS settings. Requires an HTTPS port.
  TlsPort tls();

  /// Records the HTTPS port once it is bound.
  void setHttpsPort(int port);

  /// Releases what the event loops share.
  void close();
}
