package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a link leads. The client has checked the group, the network or the inviter that the link
 * itself names. Titles and numbers are the node's word.
 *
 * @param network null if the link lets nobody into a private network
 * @param group null unless it is a link to a group or a channel
 * @param inviter null if the network's root key made the link
 * @param replaces the lost key whose owner the link is for
 * @param forNodes whether it lets a node in, and no person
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

  /** Whether a newcomer to the network waits for an admin. */
  public boolean needsApproval() {
    return network != null && network.needsApproval();
  }
}
