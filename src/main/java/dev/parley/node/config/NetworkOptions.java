package dev.parley.node.config;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.gossipsub.ScoreOptions;
import dev.parley.libp2p.kad.KademliaOptions;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.replication.verification.PeerByteLimit;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Options of the peer-to-peer part. Immutable; start from [#DEFAULT].
///
/// @param listen addresses to listen on, by default loopback; port 0 for a free one; empty to dial
///   only
/// @param announce addresses to advertise to peers; empty to use `listen`
/// @param webSocket whether peers may connect through the HTTP port
/// @param bootstrap the first peers to dial, each with its `/p2p/…`, which an address of WebSocket
///   may leave out: see [Multiaddr#ofUrl]
/// @param kademlia whether to find more peers by Kademlia
/// @param rememberPeers whether to save known peers for the next start
/// @param shareLocalAddresses whether to exchange private addresses with peers in public networks
/// @param limits limits of the connections
/// @param rules which peers and networks are allowed
/// @param sharedNetworks networks in which many peers may have the same address
/// @param syncInterval how often records are compared with a peer when nothing differs
/// @param peerKibPerSecond how fast one peer may bring new records to an open node; 0 for no limit
public record NetworkOptions(
    List<Multiaddr> listen,
    List<Multiaddr> announce,
    WebSocketMode webSocket,
    List<Multiaddr> bootstrap,
    boolean kademlia,
    boolean rememberPeers,
    boolean shareLocalAddresses,
    ConnectionLimits limits,
    ConnectionRules rules,
    List<IpNetwork> sharedNetworks,
    Duration syncInterval,
    int peerKibPerSecond) {

  /// The values of the setting `p2p.websocket`.
  public enum WebSocketMode {
    /// On, unless that would let strangers copy the records of an open node.
    AUTO,
    ON,
    OFF
  }

  /// The highest configurable bandwidth limit: 1 GiB/s, effectively unlimited.
  static final int HIGHEST_KIB_PER_SECOND = 1 << 20;

  public static final int MAX_ADDRESSES = 64;

  /// The lowest configurable connection limit. Kademlia protects 20 connections, and would redial
  /// those that a lower limit closes.
  static final int MIN_CONNECTIONS = 30;

  /// Loopback, private and link-local networks. A proxy in front of containers has one address for
  /// all peers, and remote attackers cannot use these addresses.
  private static final List<IpNetwork> LOCAL_NETWORKS =
      Stream.of(
              "127.0.0.0/8",
              "::1",
              "10.0.0.0/8",
              "172.16.0.0/12",
              "192.168.0.0/16",
              "169.254.0.0/16",
              "fc00::/7",
              "fe80::/10")
          .map(IpNetwork::parse)
          .toList();

  private static final List<IpNetwork> LOOPBACK =
      List.of(IpNetwork.parse("127.0.0.0/8"), IpNetwork.parse("::1"));

  public static final NetworkOptions DEFAULT =
      new NetworkOptions(
          List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/4001")),
          List.of(),
          WebSocketMode.AUTO,
          List.of(),
          true,
          true,
          false,
          ConnectionLimits.DEFAULT,
          ConnectionRules.NONE,
          LOCAL_NETWORKS,
          Duration.ofSeconds(5),
          256);

  /// Throws [MalformedException] for an address that cannot be used.
  public NetworkOptions {
    listen = listen.stream().map(NetworkOptions::listening).toList();
    announce = announce.stream().map(NetworkOptions::announced).toList();
    bootstrap = bootstrap.stream().map(NetworkOptions::bootstrapPeer).toList();
    sharedNetworks = List.copyOf(sharedNetworks);
    if (listen.size() > MAX_ADDRESSES
        || announce.size() > MAX_ADDRESSES
        || bootstrap.size() > MAX_ADDRESSES) {
      throw new MalformedException("a node has at most " + MAX_ADDRESSES + " addresses of a kind");
    }
    if (limits.lowWater() < MIN_CONNECTIONS) {
      throw new IllegalArgumentException(
          "the low water mark must be at least "
              + MIN_CONNECTIONS
              + " connections: Kademlia protects 20");
    }
    if (syncInterval.toMillis() < 1) {
      throw new IllegalArgumentException("the sync interval must be at least 1 ms");
    }
    if (peerKibPerSecond < 0 || peerKibPerSecond > HIGHEST_KIB_PER_SECOND) {
      throw new IllegalArgumentException(
          "the limit for a peer must be 0 to " + HIGHEST_KIB_PER_SECOND + " KiB a second");
    }
  }

  static Multiaddr listening(Multiaddr address) {
    return require(address, address.isTcp() && address.peer() == null, "/ip4/0.0.0.0/tcp/4001");
  }

  static Multiaddr announced(Multiaddr address) {
    boolean reachable = Reach.of(address) != Reach.NOWHERE && address.peer() == null;
    return require(address, reachable, "/dns4/node.example.org/tcp/4001");
  }

  public static Multiaddr bootstrapPeer(Multiaddr address) {
    boolean reachable =
        Reach.of(address) != Reach.NOWHERE && (address.peer() != null || address.isWebSocket());
    return require(
        address,
        reachable,
        "https://node.example.org or /dns4/node.example.org/tcp/4001/p2p/16Uiu2HAm…");
  }

  private static Multiaddr require(Multiaddr address, boolean holds, String like) {
    if (!holds) {
      throw new MalformedException(address + " is not an address like " + like);
    }
    return address;
  }

  /// The listen addresses that other machines can connect to.
  public List<Multiaddr> listenBeyondLoopback() {
    return listen.stream().filter(address -> !Reach.isLoopback(address)).toList();
  }

  /// Whether nodes on other machines can become peers, whatever their peer id.
  public boolean isOpenToStrangers() {
    boolean reachable =
        !listenBeyondLoopback().isEmpty() || !listen.isEmpty() && !announce.isEmpty();
    return reachable && rules.allowedPeers().isEmpty() || dialsStrangers();
  }

  /// Whether this node looks for nodes on other machines and dials them, whatever their peer id.
  public boolean dialsStrangers() {
    boolean searches = kademlia && !bootstrap.stream().allMatch(Reach::isLoopback);
    return searches && rules.allowedPeers().isEmpty();
  }

  /// Restricts a local node to loopback peers. Discovery or the saved address book could otherwise
  /// lead to other machines.
  public NetworkOptions onLoopbackOnly() {
    return withRules(rules.withAllowedNetworks(LOOPBACK));
  }

  public HostOptions host(PrivateKey key, String agentVersion) {
    return HostOptions.of(key)
        .withListen(listen)
        .withAnnounce(announce)
        .withAgentVersion(agentVersion)
        .withLimits(limits)
        .withRules(rules);
  }

  public KademliaOptions kademliaOptions() {
    return KademliaOptions.DEFAULT
        .withProtocol("/p2p-mes/kad/1.0.0")
        .withIpLimits(KademliaOptions.DEFAULT.ipLimits().withExempt(sharedNetworks))
        .withShareLocalAddresses(shareLocalAddresses);
  }

  /// The bandwidth limit of an open node. Peer ids are free, so the peers of one machine share it,
  /// except in the shared networks.
  public PeerByteLimit byteLimit(Host host) {
    return new PeerByteLimit(
        peerKibPerSecond, host.loop()::now, new PeerQuotaKeys(host, sharedNetworks));
  }

  /// Adds the networks that are exempt from the IP colocation penalty to gossip's score options.
  public ScoreOptions scoring(ScoreOptions options) {
    return options.withColocationAllowed(sharedNetworks);
  }

  public NetworkOptions withListen(List<Multiaddr> listen) {
    return with(copy -> copy.listen = listen);
  }

  public NetworkOptions withRememberPeers(boolean rememberPeers) {
    return with(copy -> copy.rememberPeers = rememberPeers);
  }

  public NetworkOptions withRules(ConnectionRules rules) {
    return with(copy -> copy.rules = rules);
  }

  private NetworkOptions with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toOptions();
  }

  /// A mutable copy of the options, for the `with` methods.
  private final class Copy {
    List<Multiaddr> listen = listen();
    List<Multiaddr> announce = announce();
    WebSocketMode webSocket = webSocket();
    List<Multiaddr> bootstrap = bootstrap();
    boolean kademlia = kademlia();
    boolean rememberPeers = rememberPeers();
    boolean shareLocalAddresses = shareLocalAddresses();
    ConnectionLimits limits = limits();
    ConnectionRules rules = rules();
    List<IpNetwork> sharedNetworks = sharedNetworks();
    Duration syncInterval = syncInterval();
    int peerKibPerSecond = peerKibPerSecond();

    NetworkOptions toOptions() {
      return new NetworkOptions(
          listen,
          announce,
          webSocket,
          bootstrap,
          kademlia,
          rememberPeers,
          shareLocalAddresses,
          limits,
          rules,
          sharedNetworks,
          syncInterval,
          peerKibPerSecond);
    }
  }
}
