package dev.parley.cli.network;

import dev.parley.base.MalformedException;
import dev.parley.cli.link.LinkActions;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import org.jspecify.annotations.Nullable;

/// A person, node or link that the user has named.
///
/// @param isNode whether the target was named by the peer id or the name of a node
record Target(Address address, boolean isNode) {

  static Target parse(String text) {
    if (isAddressOrLink(text)) {
      return new Target(LinkActions.address(text), false);
    }
    Address node = nodeAddress(text);
    if (node == null) {
      throw new MalformedException(
          "expected an address that begins with 0x, or the peer id of a node");
    }
    return new Target(node, true);
  }

  /// Whether a text is to be looked up as a name. One that looks like an address never is, which
  /// prevents impersonation.
  static boolean isName(String text) {
    return !isAddressOrLink(text) && nodeAddress(text) == null;
  }

  static boolean isPeerId(String text) {
    return nodeAddress(text) != null;
  }

  private static boolean isAddressOrLink(String text) {
    return text.startsWith("0x") || text.contains("#join=");
  }

  /// Returns a node's address, if the text is its peer id.
  private static @Nullable Address nodeAddress(String text) {
    try {
      return Signatures.addressOf(NodeId.parse(text));
    } catch (MalformedException noPeerId) {
      return null;
    }
  }
}
