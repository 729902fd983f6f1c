package dev.parley.node.cluster;

import dev.parley.base.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/// Options of a clustered process.
///
/// @param host the address on which both ports are opened, and at which the others reach them
/// @param port the port on which members find each other
/// @param busPort the port of the event bus; 0 for a free one
/// @param members where to look for other members; a name stands for all its addresses
public record ClusterOptions(
    String host, int port, int busPort, List<HostPort> members, ClusterSecret secret) {

  public ClusterOptions {
    members = List.copyOf(members);
    if (resolve(host).isAnyLocalAddress()) {
      throw new IllegalArgumentException("must be one address of this machine, not all of them");
    }
  }

  InetSocketAddress address() {
    return new InetSocketAddress(resolve(host), port);
  }

  private static InetAddress resolve(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("cannot be resolved to an address", e);
    }
  }
}
