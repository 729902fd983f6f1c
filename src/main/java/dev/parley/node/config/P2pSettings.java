package dev.parley.node.config;

import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.config.NetworkOptions.WebSocketMode;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/// Reads the table `[p2p]` of the settings.
final class P2pSettings {

  private static final int MAX_CONNECTIONS = 100_000;

  private final Settings settings;
  private final NetworkOptions defaults;

  private P2pSettings(Settings settings, NetworkOptions defaults) {
    this.settings = settings;
    this.defaults = defaults;
  }

  static NetworkOptions read(Settings settings) {
    NetworkOptions defaults = NetworkOptions.DEFAULT;
    P2pSettings table = new P2pSettings(settings, defaults);
    return new NetworkOptions(
        table.addresses("listen", defaults.listen(), NetworkOptions::listening),
        table.addresses("announce", defaults.announce(), NetworkOptions::announced),
        settings.choice("p2p.websocket", defaults.webSocket(), WebSocketMode.class),
        table.addresses("bootstrap", defaults.bootstrap(), NetworkOptions::bootstrapPeer),
        settings.flag("p2p.kademlia", defaults.kademlia()),
        settings.flag("p2p.remember_peers", defaults.rememberPeers()),
        settings.flag("p2p.share_local_addresses", defaults.shareLocalAddresses()),
        table.limits(),
        table.rules(),
        defaults.sharedNetworks(),
        settings.duration("p2p.sync_interval", defaults.syncInterval(), Duration.ofHours(1)),
        settings.integer(
            "p2p.peer_kib_per_second",
            defaults.peerKibPerSecond(),
            0,
            NetworkOptions.HIGHEST_KIB_PER_SECOND));
  }

  private ConnectionLimits limits() {
    ConnectionLimits limits = defaults.limits();
    return limits.withPerAddress(
        settings.integer("p2p.connections_per_address", limits.perAddress(), 1, MAX_CONNECTIONS));
  }

  private ConnectionRules rules() {
    ConnectionRules rules = defaults.rules();
    return new ConnectionRules(
        networks("allow_networks", rules.allowedNetworks()),
        networks("deny_networks", rules.deniedNetworks()),
        peers("allow_peers", rules.allowedPeers()),
        peers("deny_peers", rules.deniedPeers()));
  }

  private List<Multiaddr> addresses(
      String name, List<Multiaddr> otherwise, UnaryOperator<Multiaddr> check) {
    boolean takesUrls = name.equals("bootstrap");
    List<Multiaddr> addresses =
        settings.list(
            "p2p." + name,
            otherwise,
            text -> check.apply(takesUrls ? Multiaddr.parseOrUrl(text) : Multiaddr.parse(text)),
            takesUrls ? "URLs or multiaddresses" : "multiaddresses");
    if (addresses.size() > NetworkOptions.MAX_ADDRESSES) {
      throw settings.wrong(
          "p2p." + name, "must name at most " + NetworkOptions.MAX_ADDRESSES + " addresses");
    }
    return addresses;
  }

  private List<IpNetwork> networks(String name, List<IpNetwork> otherwise) {
    return settings.list("p2p." + name, otherwise, IpNetwork::parse, "networks");
  }

  private List<PeerId> peers(String name, List<PeerId> otherwise) {
    return settings.list("p2p." + name, otherwise, PeerId::parse, "peer ids");
  }
}
