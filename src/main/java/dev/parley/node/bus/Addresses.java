package dev.parley.node.bus;

import dev.parley.node.bus.events.EventQuery;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.protocol.NodeId;

/**
 * The event bus addresses of one node. Its peer id is part of them, so several nodes share one
 * Vert.x, and the verticles of one node find each other in a cluster.
 *
 * @param prefix the beginning of all addresses, also of those that an extension adds
 * @param writer takes {@link Submission}s, answers {@link Outcomes}
 * @param reader takes any {@link Query}, answers the page that belongs to it
 * @param committed where the writer publishes {@link Committed}
 * @param filesChanged where the writer publishes {@link FilesChanged}
 * @param files takes {@code FileRequest}s
 * @param filesWanted where {@code FileWanted} is published
 * @param roster where the writer publishes the {@link RosterSummary}
 * @param events takes {@link EventQuery}s
 * @param arrivals where the writer notifies the event feed of new arrivals; local
 * @param integrity takes {@link StoreCondition.CheckTables}
 * @param purged deletes the copies of purged records; a request has no body
 * @param compaction takes a {@link Compaction.Request}, answers the {@link Compaction}
 * @param clocks where the peer-to-peer side publishes {@link PeerClocks}
 * @param network answers {@link NetworkQuery}
 * @param peers takes {@link PeerCommand}s
 * @param mesh answers {@link MeshQuery}
 * @param confirm takes {@code ConfirmRequest}s
 * @param signals takes the {@link EventQuery.Relay}s of this node's clients, for its peers
 * @param guests where the HTTP servers of a cluster publish the guests that they admitted
 * @param health reports problems to operators; local
 * @param warnings answers {@link Warning.OfProcess}; local
 */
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

  /**
   * Returns the address at which the writer publishes the committed records of this node's clients,
   * for gossip. A record's origin cannot identify them, since it may be signed for a sibling.
   */
  public String stamped() {
    return prefix + "stamped";
  }

  /**
   * Answers the cursor of the newest arrival. The writer does that, so the cursor precedes every
   * submission that is sent after the request.
   */
  public String newestArrival() {
    return prefix + "newest-arrival";
  }

  /** Takes the id of a connected peer, and answers the {@code PeerDifferences}. */
  public String comparisons() {
    return prefix + "comparisons";
  }

  public String peerId() {
    return prefix.substring(ROOT.length(), prefix.length() - 1);
  }
}
