package dev.parley.neighbours.demos.server.signaling;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Message;

/** Creates Parley messages, signed by a key of the node. */
public interface Dialogs {

  /**
   * Creates a message.
   *
   * @param control what it carries; it has no text
   * @param timeMs when it is signed
   */
  Message write(Address to, Bytes control, long timeMs);
}
