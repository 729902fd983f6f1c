package dev.parley.node;

import dev.parley.crypto.InvalidKey;
import dev.parley.node.cluster.ClusterOptions;
import dev.parley.node.cluster.ClusterSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the table {@code [cluster]} of the settings. */
final class ClusterSettings {

  private static final String SECRET_FILE = "cluster.secret_file";

  private ClusterSettings() {}

  /** Empty if the process does not join a cluster. */
  static Optional<ClusterOptions> read(Settings settings) {
    ClusterOptions defaults = ClusterOptions.LOCAL;
    boolean enabled = settings.flag("cluster.enabled", false);
    String host = settings.text("cluster.host", defaults.host());
    int port = settings.integer("cluster.port", defaults.port(), 1, 65_535);
    int busPort = settings.integer("cluster.bus_port", defaults.busPort(), 0, 65_535);
    List<String> members = settings.list("cluster.members", defaults.members());
    boolean secret = !settings.text(SECRET_FILE, "").isEmpty();
    if (!enabled) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new ClusterOptions(
              host,
              port,
              busPort,
              members,
              secret ? Optional.of(secret(settings)) : Optional.empty()));
    } catch (IllegalArgumentException e) {
      throw settings.wrong("cluster.host", e.getMessage());
    }
  }

  private static ClusterSecret secret(Settings settings) {
    Path file = settings.path(SECRET_FILE, null);
    try {
      return ClusterSecret.read(file);
    } catch (IOException e) {
      throw settings.wrong(SECRET_FILE, "cannot be read: " + FailureText.of(e));
    } catch (InvalidKey | IllegalArgumentException e) {
      throw settings.wrong(SECRET_FILE, "cannot be used: " + e.getMessage());
    }
  }
}
