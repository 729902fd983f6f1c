package dev.parley.client.http;

import dev.parley.client.ClientOptions;
import java.time.Duration;

/// The timeouts that are derived from [ClientOptions#requestTimeout].
final class Timeouts {
  private Timeouts() {}

  /// Returns each node's share of the request timeout.
  static Duration perNode(ClientOptions options) {
    return options.requestTimeout().dividedBy(options.nodes().size());
  }

  /// Returns how long the transfer of a file's piece may take. Four of them share the link, so the
  /// default of 150 s is enough for about 56 kbit/s.
  static Duration transfer(ClientOptions options) {
    return options.requestTimeout().multipliedBy(5);
  }

  /// Returns how long a node may send nothing before the client fails over: 9 s by default.
  static Duration unresponsive(ClientOptions options) {
    return options.requestTimeout().multipliedBy(3).dividedBy(10);
  }
}
