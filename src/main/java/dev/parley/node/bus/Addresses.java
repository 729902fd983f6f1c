package dev.parley.node.bus;

import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.protocol.NodeId;

/// The event bus addresses of one node. They include its peer id, so that several nodes can share
/// one Vert.x, and the verticles of one node find each other in a cluster.
///
/// @param prefix the common prefix of all addresses, including those of extensions
/// @param writer consumes [Submission]s, and replies with [Outcomes]
/// @param reader consumes any [Query]
/// @param committed where the writer publishes [Committed]
/// @param filesChanged where the writer publishes [FilesChanged]
/// @param files consumes `FileRequest`s
/// @param filesWanted where `FileWanted` is published
/// @param roster where the writer publishes the [RosterSummary]
/// @param events consumes [EventQuery]s
/// @param arrivals where the writer notifies the event feed of new arrivals; local
/// @param integrity consumes [StoreCondition.CheckTables]
/// @param purged deletes the copies of purged records; a request has no body
/// @param compaction consumes [Compaction.Request]s, and replies with the [Compaction]
/// @param clocks where the peer-to-peer layer publishes [PeerClocks]
/// @param network consumes [NetworkQuery]
/// @param peers consumes [PeerCommand]s
/// @param mesh consumes [MeshQuery]
/// @param confirm consumes `ConfirmRequest`s
/// @param signals consumes the [EventQuery.Relay]s of local clients, for gossip
/// @param guests where the HTTP servers of a cluster publish the guests that they have admitted
/// @param health reports problems to operators; local
/// @param warnings replies with [Warning.OfProcess]; local
public record Addresses(
    String prefix,
    String writer,
    String reader,
    String committed,
    String filesChanged,
    String files,
    String filesWanted,
    String roster,
    String events,
    String arrivals,
    String integrity,
    String purged,
    String compaction,
    String clocks,
    String network,
    String peers,
    String mesh,
    String confirm,
    String signals,
    String guests,
    String health,
    String warnings) {

  private static final String ROOT = "parley.";

  public static Addresses of(NodeId node) {
    String base = ROOT + node + ".";
    return new Addresses(
        base,
        base + "writer",
        base + "reader",
        base + "committed",
        base + "files-changed",
        base + "files",
        base + "files-wanted",
        base + "roster",
        base + "events",
        base + "arrivals",
        base + "integrity",
        base + "purged",
        base + "compaction",
        base + "clocks",
        base + "network",
        base + "peers",
        base + "mesh",
        base + "confirm",
        base + "signals",
        base + "guests",
        base + "health",
        base + "warnings");
  }

  /// Returns the address at which the writer publishes the committed records of this node's
  /// clients, for gossip. A record's origin cannot identify them, since it may be signed for a
  /// sibling.
  public String stamped() {
    return prefix + "stamped";
  }

  /// Returns the address at which the writer publishes the committed membership ops, for consumers
  /// that a message should not wake.
  public String committedOps() {
    return prefix + "committed-ops";
  }

  /// Returns the address at which the writer replies with the newest cursor of the arrival log.
  /// That cursor precedes every submission sent after the request.
  public String newestArrival() {
    return prefix + "newest-arrival";
  }

  public String peerId() {
    return prefix.substring(ROOT.length(), prefix.length() - 1);
  }
}
