package dev.parley.node.http.events;

import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.monitoring.CachedReply;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The payload of the `node` event, which saves clients from polling `GET /node`.
///
/// @param limits null until the store has responded
/// @param replicated each peer's replication watermark: the time up to which it has the same
///   messages
public record NodeStatus(
    String version,
    boolean catchingUp,
    StoreCondition.@Nullable Limits limits,
    List<Long> replicated) {

  private static final int MAX_PEERS = 100;

  /// Whether the status has changed in more than replication progress.
  boolean isUrgentAfter(NodeStatus earlier) {
    return catchingUp != earlier.catchingUp || !Objects.equals(limits, earlier.limits);
  }

  /// Whether the status is likely to change even while no record arrives.
  boolean dependsOnPeers() {
    return catchingUp || !replicated.isEmpty();
  }

  JsonWriter toJson() {
    JsonWriter json = new JsonWriter(256).object();
    json.field("version", version).field("catching_up", catchingUp);
    if (limits != null) {
      json.field("message_days", limits.messageDays()).field("file_days", limits.fileDays());
      json.field("largest_file", limits.largestFile());
    }
    json.name("replicated").array();
    replicated.forEach(json::number);
    return json.endArray().end();
  }

  /// Loads the node's status, and caches it for a second. Confined to one Vert.x context.
  public static final class Source {
    private final NodeDescription node;
    private final P2pClient network;
    private final CachedReply<StoreCondition.@Nullable Limits> limits;
    private final CachedReply<Long> newestMessage;

    public Source(NodeDescription node, ReaderClient reader, P2pClient network) {
      this.node = node;
      this.network = network;
      this.limits =
          new CachedReply<>(
              () -> reader.condition().map(StoreCondition::limits), null, System::nanoTime);
      this.newestMessage = new CachedReply<>(reader::newestMessage, 0L, System::nanoTime);
    }

    String peerId() {
      return node.id().toString();
    }

    /// Returns the node's status. The future never fails.
    Future<NodeStatus> latest() {
      Future<NetworkState> state = network.state();
      Future<StoreCondition.Limits> kept = limits.latest();
      Future<Long> newest = newestMessage.latest();
      return Future.all(state, kept, newest)
          .map(_ ->
              new NodeStatus(
                  node.version(),
                  state.result().catchingUp(),
                  kept.result(),
                  replicated(state.result(), Hlc.physicalMs(newest.result()))));
    }

    /// Returns each peer's replication watermark, capped at the newest message so that it is stable
    /// while nobody writes.
    private static List<Long> replicated(NetworkState state, long newestMs) {
      return state.peers().stream()
          .flatMap(peer -> peer.domains().stream())
          .filter(one -> one.domain().equals(Domain.MESSAGES.kind()) && one.equalAt() != 0)
          .map(one -> Math.min(one.equalAt() - Limits.LIVE_EDGE_MS, newestMs))
          .sorted(Comparator.reverseOrder())
          .limit(MAX_PEERS)
          .toList();
    }
  }
}
