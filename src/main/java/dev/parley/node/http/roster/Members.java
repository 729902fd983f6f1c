package dev.parley.node.http.roster;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.http.request.Siblings;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A cache of roster membership, shared by all event loops. There is no negative caching, so a new
/// member is found immediately and strangers use no memory. Thread-safe.
public final class Members {

  private static final int MAX_CACHED = 100_000;

  /// For each person, the version of the roster when the lookup began.
  private final Cache<Address, Long> found =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();

  private final @Nullable Address node;
  private final Siblings siblings;

  private record State(RosterSummary roster, boolean hasNode) {}

  private volatile State state = new State(RosterSummary.NONE, false);

  /// @param node the address of this node
  /// @param siblings is kept equal to the nodes of the roster
  public Members(@Nullable Address node, Siblings siblings) {
    this.siblings = siblings;
    this.node = node;
  }

  /// The newest known roster; [RosterSummary#NONE] until the store has responded.
  RosterSummary roster() {
    return state.roster();
  }

  /// Whether the node has the roster, and is in it.
  public boolean hasNode() {
    return state.hasNode();
  }

  /// Whether the node has the roster, and is not in it.
  public boolean lacksNode() {
    State now = state;
    return now.roster().root() != null && !now.hasNode();
  }

  synchronized void update(RosterSummary roster) {
    if (state.roster().id() == null || roster.version() > state.roster().version()) {
      siblings.replace(roster.nodes().stream().map(RosterSummary.Node::address).toList());
      state = new State(roster, roster.node(node) != null);
    }
  }

  /// Whether a user was found in the roster, and nobody has been removed since.
  public boolean isCached(Address user) {
    Long version = found.getIfPresent(user);
    return version != null && version >= roster().lastRemoval();
  }

  /// Whether a user is not a member of the private network.
  public Future<Boolean> isOutsider(ReaderClient reader, Address user) {
    return isCached(user)
        ? Future.succeededFuture(false)
        : outsiders(reader, List.of(user)).map(found -> !found.isEmpty());
  }

  /// Queries which of these users are not members of the private network.
  Future<Set<Address>> outsiders(ReaderClient reader, List<Address> users) {
    long version = roster().version();
    return reader
        .rosterStatuses(users)
        .compose(rosterStatuses -> {
          if (version < roster().lastRemoval()) {
            // The lookup raced with a removal and may be stale, so repeat it.
            return outsiders(reader, users);
          }
          Set<Address> outsiders = new HashSet<>();
          for (int i = 0; i < users.size(); i++) {
            if (rosterStatuses.get(i).isPerson()) {
              found.put(users.get(i), version);
            } else {
              outsiders.add(users.get(i));
            }
          }
          return Future.succeededFuture(outsiders);
        });
  }
}
