package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The destinations of an invite link. The group, network or inviter that the link itself identifies
 * is verified; titles and counts are the node's unverified claims.
 *
 * @param network the private network that the link admits to
 * @param group the group or channel that the link admits to
 * @param inviter the link's creator, unless that is the root key
 * @param replaces the lost key whose owner the link is for
 * @param forNodes whether the link admits nodes instead of people
 * @param nodes the network's nodes; empty unless the link is for nodes
 */
public record LinkPreview(
    @Nullable Destination network,
    @Nullable Destination group,
    @Nullable Inviter inviter,
    @Nullable Address replaces,
    boolean forNodes,
    List<NetworkNode> nodes) {

  /**
   * A network, group or channel.
   *
   * @param chat the network id, or the id of the group
   * @param add the op that made the link
   * @param needsApproval whether a newcomer waits for an admin
   */
  public record Destination(
      Hash chat, ChatKind kind, String title, int members, Hash add, boolean needsApproval) {}

  public LinkPreview {
    nodes = List.copyOf(nodes);
  }

  public boolean needsApproval() {
    return network != null && network.needsApproval();
  }
}
