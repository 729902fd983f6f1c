package dev.parley.node.http.server;

import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import java.util.Set;

/// The stage after [RequestPipeline], which leads a call to its endpoint's handler.
public interface Dispatcher {

  /// The endpoints that have a handler.
  Set<Endpoint> endpoints();

  /// Handles a call without a signature.
  void dispatch(HttpCall call);

  /// Authenticates a signed call, and then handles it.
  void dispatch(HttpCall call, Credentials claimed);

  /// Takes note of a request for events that is about to be refused for its signed time.
  void noteStale(HttpCall call, Credentials claimed);
}
