package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.protocol.Access;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Who may use a running node. It does not change until the node stops.
///
/// @param network the network id; null unless the node is private
/// @param introducers the nodes that were in the network when this one joined. It trusts them until
///   the roster has arrived. Each address ends with `/p2p/…`, and has nothing else if that node
///   cannot be dialled
public record NodeMembership(Access access, @Nullable Hash network, List<Multiaddr> introducers) {

  public static final NodeMembership LOCAL = new NodeMembership(Access.LOCAL, null, List.of());
  public static final NodeMembership OPEN = new NodeMembership(Access.OPEN, null, List.of());

  public NodeMembership {
    introducers = List.copyOf(introducers);
    if ((access == Access.PRIVATE) != (network != null)) {
      throw new IllegalArgumentException("a private node has a network id, and no other has");
    }
  }

  public boolean isPrivate() {
    return access == Access.PRIVATE;
  }

  JsonObject toJson() {
    JsonObject json = new JsonObject().put("access", access.toString());
    if (isPrivate()) {
      json.put("network", requireNonNull(network).toHex());
      json.put("introducers", new JsonArray(introducers.stream().map(Object::toString).toList()));
    }
    return json;
  }

  /// Throws an unchecked exception for anything that [#toJson] does not write.
  static NodeMembership fromJson(JsonObject json) {
    return switch (json.getString("access")) {
      case "local" -> LOCAL;
      case "open" -> OPEN;
      case "private" ->
          new NodeMembership(
              Access.PRIVATE,
              Hash.parse(json.getString("network")),
              json.getJsonArray("introducers").stream()
                  .map(address -> Multiaddr.parse((String) address))
                  .toList());
      default -> throw new IllegalArgumentException("unknown access");
    };
  }
}
