package dev.parley.libp2p;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PrivateKey;
import java.util.List;

/// Options of a host. The defaults suit a node on a small server.
///
/// @param key the host's identity
/// @param listen the addresses to listen on; none for a host that only dials
/// @param announce the addresses to announce instead of those listened on; empty for the latter
/// @param agentVersion the name and version of the program, for identify
/// @param limits limits for peers
/// @param rules allow and deny lists
/// @param dialling how the host dials
public record HostOptions(
    PrivateKey key,
    List<Multiaddr> listen,
    List<Multiaddr> announce,
    String agentVersion,
    ConnectionLimits limits,
    ConnectionRules rules,
    DialOptions dialling) {

  public HostOptions {
    listen = List.copyOf(listen);
    announce = List.copyOf(announce);
  }

  public static HostOptions of(PrivateKey key, Multiaddr... listen) {
    return new HostOptions(
        key,
        List.of(listen),
        List.of(),
        "parley",
        ConnectionLimits.DEFAULT,
        ConnectionRules.NONE,
        DialOptions.DEFAULT);
  }

  public HostOptions withListen(List<Multiaddr> listen) {
    return new HostOptions(key, listen, announce, agentVersion, limits, rules, dialling);
  }

  public HostOptions withAnnounce(List<Multiaddr> announce) {
    return new HostOptions(key, listen, announce, agentVersion, limits, rules, dialling);
  }

  public HostOptions withAgentVersion(String agentVersion) {
    return new HostOptions(key, listen, announce, agentVersion, limits, rules, dialling);
  }

  public HostOptions withLimits(ConnectionLimits limits) {
    return new HostOptions(key, listen, announce, agentVersion, limits, rules, dialling);
  }

  public HostOptions withRules(ConnectionRules rules) {
    return new HostOptions(key, listen, announce, agentVersion, limits, rules, dialling);
  }
}
