package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.NetworkSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A summary of the roster of a private network. The writer publishes it after each change. It does
/// not list the people, who may be many: [Query.RosterStatusesOf] looks them up.
///
/// @param id the network id; null if the node is not private
/// @param version grows with each change, also across restarts
/// @param lastRemoval the version in which somebody last lost a role. What was looked up before
///   that may be wrong now
/// @param root the address of the root key; null while the node is missing the roster's create
/// @param people how many members and admins there are, without the root key
/// @param waiting those who wait for approval. They do not count as people
public record RosterSummary(
    @Nullable Hash id,
    long version,
    long lastRemoval,
    String name,
    @Nullable Address root,
    int people,
    List<Address> waiting,
    NetworkSettings settings,
    List<Node> nodes) {

  /// The empty summary of a node that is not private.
  public static final RosterSummary NONE =
      new RosterSummary(null, 0, 0, "", null, 0, List.of(), NetworkSettings.DEFAULTS, List.of());

  /// A node of the network.
  ///
  /// @param add the op that made it one, which its own ops must name
  public record Node(Address address, Hash add) {}

  public RosterSummary {
    waiting = List.copyOf(waiting);
    nodes = List.copyOf(nodes);
  }

  public @Nullable Node node(@Nullable Address address) {
    return nodes.stream().filter(node -> node.address().equals(address)).findFirst().orElse(null);
  }
}
