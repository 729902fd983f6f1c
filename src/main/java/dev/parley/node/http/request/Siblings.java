package dev.parley.node.http.request;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The other nodes whose requests this node accepts, so that a load balancer may send any request
/// to any of them. In a private network they are the nodes of the roster, otherwise those of the
/// setting `http.other_nodes`. Thread-safe.
public final class Siblings {

  /// @param ids the peer ids that were found among the addresses, by their text. An address has
  ///   only one, so this cache is no larger than the set
  private record State(Set<Address> addresses, Map<String, NodeId> ids) {}

  private final NodeId self;
  private final @Nullable Address ownAddress;
  private volatile State state;

  /// @param others may include this node, so that all nodes can have the same list
  public Siblings(NodeId self, List<NodeId> others) {
    this.self = self;
    ownAddress = Signatures.addressOf(self);
    replace(others.stream().map(Signatures::addressOf).filter(Objects::nonNull).toList());
  }

  public NodeId self() {
    return self;
  }

  /// The addresses of the siblings' keys, without this node's.
  public Set<Address> addresses() {
    return state.addresses();
  }

  /// Replaces the set of siblings with the network's current nodes.
  public void replace(Collection<Address> nodes) {
    Set<Address> others =
        nodes.stream()
            .filter(node -> !node.equals(ownAddress))
            .collect(Collectors.toUnmodifiableSet());
    state = new State(others, new ConcurrentHashMap<>());
  }

  /// This node or the sibling with this peer id; null for any other text.
  public @Nullable NodeId find(String peerId) {
    if (peerId.equals(self.toString())) {
      return self;
    }
    State now = state;
    NodeId known = now.ids().get(peerId);
    if (known != null || now.addresses().isEmpty()) {
      return known;
    }
    NodeId node = parse(peerId);
    Address address = node == null ? null : Signatures.addressOf(node);
    if (node == null || address == null || !now.addresses().contains(address)) {
      return null;
    }
    now.ids().put(node.toString(), node);
    return node;
  }

  private static @Nullable NodeId parse(String peerId) {
    try {
      return NodeId.parse(peerId);
    } catch (MalformedException notAPeerId) {
      return null;
    }
  }
}
