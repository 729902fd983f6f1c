package dev.parley.libp2p.identify;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads address lists of peers; addresses of unknown kinds are skipped.
final class AddressList {

  private AddressList() {}

  /// Decodes an address; null if it is malformed or unknown.
  static @Nullable Multiaddr read(byte[] encoded) {
    try {
      return Multiaddr.decode(encoded);
    } catch (MalformedException unheardOf) {
      return null;
    }
  }

  /// Adds an address if it can be decoded and the list has room.
  static void add(List<Multiaddr> addresses, byte[] encoded, int max) {
    Multiaddr address = addresses.size() < max ? read(encoded) : null;
    if (address != null) {
      addresses.add(address);
    }
  }

  /// Removes the peer id from each address; skips addresses of other peers.
  static List<Multiaddr> of(PeerId peer, List<Multiaddr> addresses) {
    List<Multiaddr> own = new ArrayList<>(addresses.size());
    for (Multiaddr address : addresses) {
      PeerId named = address.peer();
      if (named == null || named.equals(peer)) {
        own.add(address.withoutPeer());
      }
    }
    return own;
  }
}
