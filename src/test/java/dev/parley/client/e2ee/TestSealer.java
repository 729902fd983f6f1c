package dev.parley.client.e2ee;

import dev.parley.client.Draft;
import dev.parley.protocol.Address;
import java.util.function.UnaryOperator;

/** Encrypts many messages quickly, without a node. */
public final class TestSealer {

  private TestSealer() {}

  /** The device must have written to the peer before. */
  public static UnaryOperator<Draft> toPeer(Address self, DeviceStore store, Address peer) {
    DeviceState state = new Device(store).state();
    return content -> new Sealer(self).toPeer(state, peer, content);
  }
}
