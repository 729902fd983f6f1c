package dev.parley.client.http;

import dev.parley.client.LiveEvent;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The failover list of a client: the configured nodes, followed by those discovered through them.
/// Thread-safe.
public final class NodeList {

  /// The limit on configured nodes, and separately on discovered nodes.
  public static final int MAX_NODES = 16;

  private final List<URI> given;
  private volatile Map<URI, NodeId> learned = Map.of();
  private final Map<URI, Boolean> hasSiblings = new ConcurrentHashMap<>();
  private volatile URI current;
  private volatile Future<?> loaded = Future.succeededFuture();
  private volatile Runnable onResponse = () -> {};
  private volatile Runnable onChange = () -> {};

  NodeList(List<URI> given) {
    this.given = given;
    this.current = given.getFirst();
  }

  /// Registers the callbacks that keep this list up to date.
  ///
  /// @param loaded completes when the persisted nodes are in this list; it must not fail
  /// @param onResponse runs whenever a node has served the user
  /// @param onChange runs when an event indicates that the nodes may have changed
  public void keepUpToDate(Future<?> loaded, Runnable onResponse, Runnable onChange) {
    this.loaded = loaded;
    this.onResponse = onResponse;
    this.onChange = onChange;
  }

  /// Replaces the discovered nodes. Each is pinned to the peer id given here.
  public void learn(Map<URI, NodeId> nodes) {
    learned = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
    if (!all().contains(current)) {
      current = given.getFirst();
    }
  }

  /// Returns the nodes configured in the client's options.
  public List<URI> given() {
    return given;
  }

  /// The node that gets the next request.
  public URI current() {
    return current;
  }

  /// Whether the client has failed over from the configured nodes to a discovered one.
  public boolean isAtLearnedNode() {
    return !given.contains(current);
  }

  public boolean hasSeveral() {
    return given.size() > 1 || !given.containsAll(learned.keySet());
  }

  public List<URI> all() {
    return Stream.concat(given.stream(), learned.keySet().stream()).distinct().toList();
  }

  public URI after(URI node) {
    List<URI> all = all();
    return all.get((all.indexOf(node) + 1) % all.size());
  }

  /// Makes the node after a failed one the current node, and returns it.
  public URI leave(URI failed) {
    URI next = after(failed);
    current = next;
    return next;
  }

  /// Returns to a configured node for the next round, after all nodes have failed.
  void returnToGiven() {
    if (isAtLearnedNode()) {
      current = given.getFirst();
    }
  }

  public Future<?> loaded() {
    return loaded;
  }

  /// Triggers a refresh if events indicate that the network's nodes may have changed.
  ///
  /// @param isResumed whether the stream began at a cursor, and so has missed no change
  public void saw(List<LiveEvent> events, boolean isResumed) {
    if (events.stream().anyMatch(event -> mayChangeNodes(event, isResumed))) {
      onChange.run();
    }
  }

  private boolean mayChangeNodes(LiveEvent event, boolean isResumed) {
    return switch (event) {
      case GroupChangeImpl it when it.isOfNetwork() ->
          it.op().role() == Role.NODE
              || learned.values().stream()
                  .map(Signatures::addressOf)
                  .anyMatch(it.op().target()::equals);
      case NewIdentityImpl it -> Signatures.nodeOf(it.identity()) != null;
      case LiveEvent.Resync _ -> true;
      case LiveEvent.Ready _ -> !isResumed;
      default -> false;
    };
  }

  void answered() {
    onResponse.run();
  }

  /// Records from a `GET /node` response whether the node has siblings, and returns the response.
  JsonObject described(URI node, JsonObject status) {
    hasSiblings.put(node, Boolean.TRUE.equals(status.getValue("has_siblings")));
    return status;
  }

  /// Whether a node may have siblings. True until it has reported that it has none.
  public boolean mayHaveSiblings(URI node) {
    return hasSiblings.getOrDefault(node, true);
  }

  /// Throws if a discovered URL responds with an unexpected peer id. A load balancer may pick a
  /// sibling, but the client still signs for the discovered node.
  NodeInfo checked(URI node, NodeInfo info) {
    NodeId expected = given.contains(node) ? null : learned.get(node);
    if (expected == null || expected.equals(info.peerId())) {
      return info;
    }
    if (!mayHaveSiblings(node)) {
      throw new UntrustedResponseException(node + " is no longer the node " + expected);
    }
    return new NodeInfo(
        expected,
        info.addresses(),
        info.protocol(),
        info.version(),
        info.limits(),
        info.isPrivate());
  }
}
