package dev.parley.node.replication.roster;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which peers are nodes of the network, by the roster that this node has. Confined to the libp2p
/// event loop.
final class RosterNodes {

  /// The size of the cache from peer ids to addresses; deriving one decompresses a curve point.
  private static final int MAX_ADDRESSES = 1_024;

  private final RosterStore store;
  private final @Nullable Address self;
  private final Runnable onChange;
  private final Map<PeerId, Optional<Address>> addresses = new BoundedMap<>(MAX_ADDRESSES);

  /// The introducers that the roster says nothing about yet; empty once it has arrived.
  private final Set<Address> introducers = new LinkedHashSet<>();

  private Map<Address, Hash> adds = new LinkedHashMap<>();
  private @Nullable RosterSummary roster;

  /// Whether this node had no add when it started; null until the store has said so.
  private @Nullable Boolean isNew;

  private boolean hasAdd;
  private boolean hasCompared;

  /// @param onChange called when the set of accepted peers may have changed
  RosterNodes(RosterStore store, PeerId self, List<PeerId> introducers, Runnable onChange) {
    this.store = store;
    this.self = addressOf(self);
    this.onChange = onChange;
    introducers.stream()
        .map(this::addressOf)
        .filter(Objects::nonNull)
        .forEach(this.introducers::add);
  }

  /// The address by which a peer would be in the roster; null if its key is of another kind.
  @Nullable Address addressOf(PeerId peer) {
    return addresses.computeIfAbsent(peer, RosterNodes::derive).orElse(null);
  }

  private static Optional<Address> derive(PeerId peer) {
    try {
      return Optional.ofNullable(Signatures.addressOf(NodeId.of(peer.bytes())));
    } catch (MalformedException otherKind) {
      return Optional.empty();
    }
  }

  /// Reloads the roster from the store, since a published update may still be in transit.
  Future<Void> refresh() {
    return store.query(new Query.CurrentRoster()).compose(this::update);
  }

  Future<Void> update(RosterSummary next) {
    if (roster == null || next.version() > roster.version()) {
      roster = next;
      adds = new LinkedHashMap<>();
      next.nodes().forEach(node -> adds.put(node.address(), node.add()));
      hasAdd |= adds.containsKey(self);
      onChange.run();
    }
    boolean settled = isNew != null && hasAdd && introducers.isEmpty();
    return settled ? Future.succeededFuture() : lookUpStatuses();
  }

  private Future<Void> lookUpStatuses() {
    List<Address> keys = Stream.concat(Stream.of(self), introducers.stream()).toList();
    return store
        .rosterStatuses(keys)
        .andThen(done -> {
          if (done.succeeded()) {
            found(keys, done.result());
          }
        })
        .mapEmpty();
  }

  private void found(List<Address> keys, List<RosterStatus> rosterStatuses) {
    hasAdd |= isKnown(self, rosterStatuses.getFirst());
    isNew = isNew == null ? Boolean.valueOf(!hasAdd) : isNew;
    for (int i = 1; i < keys.size(); i++) {
      if (isKnown(keys.get(i), rosterStatuses.get(i))) {
        introducers.remove(keys.get(i));
      }
    }
    // Trust the introducers until the first roster sync ends, since this node's add may arrive
    // before theirs.
    if (hasAdd && (hasCompared || !isNew)) {
      introducers.clear();
    }
    onChange.run();
  }

  /// Whether a key's roster status can be relied on. The store may report a node before the updated
  /// roster arrives here, and it would then look like a removed node.
  private boolean isKnown(@Nullable Address key, RosterStatus rosterStatus) {
    return rosterStatus == RosterStatus.NODE
        ? adds.containsKey(key)
        : rosterStatus != RosterStatus.STRANGER;
  }

  /// Notes that this node has received the roster of another node.
  void compared() {
    hasCompared = true;
  }

  /// Whether a peer is authorized for gossip, sync and the other protocols.
  boolean accepts(PeerId peer) {
    Address address = addressOf(peer);
    return adds.containsKey(address) || isNew != null && introducers.contains(address);
  }

  /// Whether the roster has a peer as a node. That of an introducer may not have arrived yet.
  boolean contains(PeerId peer) {
    return adds.containsKey(addressOf(peer));
  }

  /// Whether this node is a node of its roster.
  boolean isIn() {
    return adds.containsKey(self);
  }

  /// Whether this node was in the network, and no longer is.
  boolean isRemoved() {
    return hasAdd && !isIn();
  }

  @Nullable Address self() {
    return self;
  }

  List<Address> all() {
    return List.copyOf(adds.keySet());
  }

  /// Returns the ops that a peer must have with all their ancestors: the roster's heads, and the
  /// adds of both nodes, which are not heads if an invitation signed them.
  Future<List<Hash>> tipsFor(PeerId peer) {
    return store
        .ops(new RosterQuery.Heads())
        .map(heads ->
            Stream.concat(Stream.of(adds.get(self), adds.get(addressOf(peer))), heads.stream())
                .filter(Objects::nonNull)
                .distinct()
                .toList());
  }
}
