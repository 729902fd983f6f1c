package dev.parley.node.config;

import static java.util.Objects.requireNonNull;

import dev.parley.base.HostPort;
import dev.parley.base.failure.FailureText;
import dev.parley.crypto.UnusableKeyException;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.cluster.ClusterSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Reads the table `[cluster]` of the settings.
final class ClusterSettings {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int DEFAULT_PORT = 5701;
  private static final String MEMBERS = "cluster.members";
  private static final String SECRET_FILE = "cluster.secret_file";

  private ClusterSettings() {}

  /// Reads the cluster options; empty if clustering is off.
  static Optional<ClusterOptions> read(Settings settings) {
    boolean enabled = settings.flag("cluster.enabled", false);
    String host = settings.text("cluster.host", LOOPBACK);
    int port = settings.integer("cluster.port", DEFAULT_PORT, 1, 65_535);
    int busPort = settings.integer("cluster.bus_port", 0, 0, 65_535);
    List<String> members = settings.list(MEMBERS, List.of(LOOPBACK));
    boolean hasSecret = !settings.text(SECRET_FILE, "").isEmpty();
    if (!enabled) {
      return Optional.empty();
    }
    if (!hasSecret) {
      throw settings.wrong(
          "cluster.enabled",
          "needs cluster.secret_file; make one with: openssl rand -hex 32 > cluster.secret &&"
              + " chmod 600 cluster.secret");
    }
    List<HostPort> addresses = members.stream().map(text -> member(settings, text, port)).toList();
    try {
      return Optional.of(new ClusterOptions(host, port, busPort, addresses, secret(settings)));
    } catch (IllegalArgumentException e) {
      throw settings.wrong("cluster.host", e.getMessage());
    }
  }

  private static HostPort member(Settings settings, String text, int ownPort) {
    HostPort withPort = HostPort.parse(text);
    HostPort member = withPort != null ? withPort : HostPort.parse(text + ":" + ownPort);
    if (member == null || member.port() == 0) {
      throw settings.wrong(MEMBERS, "must contain only HOST or HOST:PORT, with IPv6 in [ and ]");
    }
    return member;
  }

  private static ClusterSecret secret(Settings settings) {
    Path file = settings.path(SECRET_FILE, null);
    try {
      return ClusterSecret.read(requireNonNull(file));
    } catch (IOException e) {
      throw settings.wrong(SECRET_FILE, "cannot be read: " + FailureText.of(e));
    } catch (UnusableKeyException | IllegalArgumentException e) {
      throw settings.wrong(SECRET_FILE, "cannot be used: " + e.getMessage());
    }
  }
}
