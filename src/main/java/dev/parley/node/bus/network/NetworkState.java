package dev.parley.node.bus.network;

import dev.parley.node.bus.Warning;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The network as a node sees it, for operators. Times are Unix milliseconds, 0 for never.
///
/// @param addresses the addresses of this node, each with its peer id
/// @param catchingUp whether there are peers, but none was found to have the same records yet
/// @param peers the connected peers
/// @param contacts the peers that are or were connected, as far as they are remembered
/// @param gossip counters since the start
/// @param sync counters since the start
public record NetworkState(
    List<String> addresses,
    boolean catchingUp,
    List<Peer> peers,
    List<Contact> contacts,
    Gossip gossip,
    Sync sync,
    Discovery discovery,
    Files files,
    Received received) {

  /// The state of a node without peers.
  public static final NetworkState ALONE =
      new NetworkState(
          List.of(),
          false,
          List.of(),
          List.of(),
          Gossip.NONE,
          Sync.NONE,
          Discovery.NONE,
          Files.NONE,
          Received.NONE);

  public NetworkState {
    addresses = List.copyOf(addresses);
    peers = List.copyOf(peers);
    contacts = List.copyOf(contacts);
  }

  /// A peer that is or was connected.
  ///
  /// @param lastSeen when it was last connected; the present if it still is
  /// @param equalAt when it was last in sync with this node
  /// @param bytes of the new records that it has brought in the last day
  /// @param strangerBytes the part of them whose authors have no add in the roster
  public record Contact(String id, long lastSeen, long equalAt, long bytes, long strangerBytes) {}

  /// The valid records that peers have sent since the start, by any protocol.
  ///
  /// @param stored those that were new
  /// @param duplicates those that this node already had
  public record Received(long stored, long duplicates) {

    public static final Received NONE = new Received(0, 0);
  }

  /// A connected peer.
  ///
  /// @param connectedAt when the connection was opened
  /// @param outbound whether this node dialled the peer
  /// @param agent name and version of its program, as the peer reports them
  /// @param roundTripMs -1 before the first measurement
  /// @param clockMs how far its clock is ahead of this node's
  /// @param score its score in gossip
  /// @param mesh the topics in whose mesh it is
  /// @param silentMs how long it has not responded in gossip; 0 if it answers
  /// @param domains what the last sync session found in each domain; empty before the first
  /// @param lastSession how the last session ended, empty before the first
  public record Peer(
      String id,
      String address,
      long connectedAt,
      boolean outbound,
      String agent,
      long roundTripMs,
      @Nullable Long clockMs,
      double score,
      List<String> mesh,
      long silentMs,
      List<DomainState> domains,
      String lastSession) {

    /// The prefix of `lastSession` if the peer answered, but this node could not store records.
    public static final String NOT_STORED = "failed in this node's store: ";

    public Peer {
      mesh = List.copyOf(mesh);
      domains = List.copyOf(domains);
    }

    /// Returns when the peer was last in sync with this node in all common domains.
    public long equalAt() {
      return domains.stream().mapToLong(DomainState::equalAt).min().orElse(0);
    }
  }

  /// The result of the last sync session with a peer, for one domain.
  ///
  /// @param equalAt when both nodes were last in sync
  /// @param missingHere how many records only the peer had
  /// @param missingThere how many records only this node had
  public record DomainState(String domain, long equalAt, long missingHere, long missingThere) {}

  /// Counters since the start.
  ///
  /// @param published messages of this node; a batch counts as one
  /// @param announced records in them
  /// @param received messages of other nodes
  /// @param records stored records of other nodes
  /// @param rejected invalid messages
  /// @param ignored messages that were too early, too late or unknown
  /// @param dropped records that could not be published or stored; sync exchanges them later
  /// @param reconnects connections replaced because the peer did not respond in gossip any more
  /// @param commitP50Micros median time from the arrival of a message to its commit, in the last
  ///   two minutes
  /// @param commitP99Micros the 99th percentile of it
  public record Gossip(
      long published,
      long announced,
      long received,
      long records,
      long rejected,
      long ignored,
      long dropped,
      long reconnects,
      long commitP50Micros,
      long commitP99Micros,
      Signals signals) {

    public static final Gossip NONE =
        new Gossip(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, new Signals(0, 0, 0, 0));
  }

  /// Counters of typing signals in gossip, since the start.
  ///
  /// @param published those of this node's clients
  /// @param accepted those of other nodes that were passed on
  /// @param ignored those that were too old, too frequent or unknown
  /// @param rejected malformed or forged ones
  public record Signals(long published, long accepted, long ignored, long rejected) {}

  /// Counters since the start.
  ///
  /// @param sessions successful sessions that this node began
  /// @param failures failed ones
  /// @param equal comparisons of a domain without a difference
  /// @param missingHere records that were missing here
  /// @param missingThere records that were missing at peers
  /// @param stored new records from peers
  /// @param refused forged records from peers
  /// @param pushed records that were new at the peer
  /// @param bytes sent and received in these sessions
  /// @param roundTrips how often they waited for a response
  /// @param signatureChecks verified signatures, of gossip and sync together
  public record Sync(
      long sessions,
      long failures,
      long equal,
      long missingHere,
      long missingThere,
      long stored,
      long refused,
      long pushed,
      long bytes,
      long roundTrips,
      long signatureChecks) {

    public static final Sync NONE = new Sync(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  /// The bytes of files. The last three are counters since the start.
  ///
  /// @param missing live files of which this node is missing pieces; their upload may still be
  ///   running
  /// @param missingBytes the size of those pieces
  /// @param fetchedBytes of the lists and pieces that peers have sent
  /// @param servedBytes of those that this node has sent to peers
  /// @param wrongPieces lists and pieces from peers that failed the check
  public record Files(
      long missing, long missingBytes, long fetchedBytes, long servedBytes, long wrongPieces) {

    public static final Files NONE = new Files(0, 0, 0, 0, 0);
  }

  /// A peer that this node always dials.
  ///
  /// @param id its peer id
  /// @param addresses where it is dialled, without its peer id
  /// @param fixed whether the settings name it; otherwise an operator has added it
  /// @param failure why the last dial failed, empty if it did not
  public record Bootstrap(
      String id, List<String> addresses, boolean connected, boolean fixed, String failure) {

    public Bootstrap {
      addresses = List.copyOf(addresses);
    }
  }

  /// A peer that this node never talks to.
  ///
  /// @param fixed whether the settings name it; otherwise an operator has blocked it
  public record Blocked(String id, boolean fixed) {}

  /// @param known peers with a known address
  /// @param routingTable peers in the routing table of Kademlia
  /// @param mode the mode of this node in Kademlia
  /// @param openToStrangers whether nodes on other machines may become peers, whatever their peer
  ///   id
  /// @param warnings problems that an operator must solve, at most one for each code
  /// @param dialErrors why the last dial failed, by the id or URL of each bootstrap peer and each
  ///   node of the roster that is not connected
  /// @param pool the ids of the connected peers that are in this node's pool
  public record Discovery(
      int known,
      int routingTable,
      String mode,
      boolean openToStrangers,
      List<Warning> warnings,
      List<Bootstrap> bootstrap,
      List<Blocked> blocked,
      Map<String, String> dialErrors,
      List<String> pool) {

    public static final Discovery NONE =
        new Discovery(0, 0, "off", false, List.of(), List.of(), List.of(), Map.of(), List.of());

    public Discovery {
      warnings = List.copyOf(warnings);
      bootstrap = List.copyOf(bootstrap);
      blocked = List.copyOf(blocked);
      dialErrors = Map.copyOf(dialErrors);
      pool = List.copyOf(pool);
    }
  }
}
