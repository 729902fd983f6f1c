package dev.parley.cli.network;

import dev.parley.base.Malformed;
import dev.parley.cli.link.LinkActions;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;

/**
 * A person, node or link that the user has named.
 *
 * @param isPeerId whether it was named by a peer id, and so is a node
 */
record Target(Address address, boolean isPeerId) {

  static Target parse(String text) {
    if (text.startsWith("0x") || text.contains("#")) {
      return new Target(LinkActions.address(text), false);
    }
    try {
      Address node = Signatures.addressOf(NodeId.parse(text));
      if (node != null) {
        return new Target(node, true);
      }
    } catch (Malformed noPeerId) {
      // Refused below.
    }
    throw new Malformed("expected an address that begins with 0x, or the peer id of a node");
  }
}
