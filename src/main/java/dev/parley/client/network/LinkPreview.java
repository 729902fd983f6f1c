package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The destinations of an invite link. The group, network or inviter that the link itself
/// identifies is verified; titles and counts are the node's unverified claims.
///
/// @param network the private network that the link admits to
/// @param group the group or channel that the link admits to
/// @param inviter the link's creator, unless that is the root key
/// @param replaces the account whose owner the link is for
/// @param forNodes whether the link admits nodes instead of people
/// @param nodes the network's nodes; empty unless the link is for nodes
public record LinkPreview(
    @Nullable Destination network,
    @Nullable Destination group,
    @Nullable Inviter inviter,
    @Nullable LostAccount replaces,
    boolean forNodes,
    List<NetworkNode> nodes) {

  /// A network, group or channel.
  ///
  /// @param chat the network id, or the id of the group
  /// @param add the op that made the link
  /// @param needsApproval whether a newcomer waits for an admin
  public record Destination(
      Hash chat, ChatKind kind, String title, int members, Hash add, boolean needsApproval) {}

  /// The account that a link replaces.
  ///
  /// @param name from the account's verified identity; empty if there is none
  public record LostAccount(Address address, String name) {

    /// The name with the address, since anybody can choose any name.
    @Override
    public String toString() {
      return name.isEmpty() ? address.toString() : name + " (" + address + ")";
    }
  }

  public LinkPreview {
    nodes = List.copyOf(nodes);
  }

  public boolean needsApproval() {
    return network != null && network.needsApproval();
  }
}
