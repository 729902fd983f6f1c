package dev.parley.node.cluster;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * Options of a clustered process.
 *
 * @param host the address on which both ports are opened
 * @param port the port of Hazelcast
 * @param busPort the port of the event bus; 0 for a free one
 * @param members the processes of the cluster, as HOST:PORT, or as HOST if they use {@code port}
 *     too
 * @param secret the shared secret; required unless {@code host} is loopback
 */
public record ClusterOptions(
    String host, int port, int busPort, List<String> members, Optional<ClusterSecret> secret) {

  /** For processes on the same machine. */
  public static final ClusterOptions LOCAL =
      new ClusterOptions("127.0.0.1", 5701, 0, List.of("127.0.0.1"), Optional.empty());

  public ClusterOptions {
    members = List.copyOf(members);
    InetAddress address = address(host);
    if (secret.isEmpty() && !address.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "can be reached by others, who could join the cluster, read everything and write in"
              + " anybody's name: set cluster.secret_file, or use 127.0.0.1");
    }
    if (address.isAnyLocalAddress()) {
      throw new IllegalArgumentException("must be one address of this machine, not all of them");
    }
  }

  private static InetAddress address(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("cannot be resolved to an address", e);
    }
  }
}
