package dev.parley.client.e2ee;

import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import java.util.function.UnaryOperator;

/// Encrypts many messages quickly, without a node.
public final class TestSealer {

  private TestSealer() {}

  /// The device must have written to the peer before.
  public static UnaryOperator<Draft> toPeer(Address self, DeviceStore store, Address peer) {
    Hash chat = Ids.dmChat(self, peer);
    ChatKey key = new Keyrings(store).get(chat).keys.values().iterator().next().key;
    return content -> SealedControl.seal(key, chat, self, content);
  }
}
