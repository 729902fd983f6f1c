package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hlc;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A request for the keys of a chat's old messages.
 *
 * @param asker the user who gets the keys if the request is granted
 * @param fromMs when the first of the messages was stamped, in Unix milliseconds
 * @param toMs when the last one was stamped
 */
public record KeyRequest(Address asker, long fromMs, long toMs) {

  static final int TYPE = 3;

  private static final int BYTES = 2 * Long.BYTES;

  public KeyRequest {
    if (fromMs < 0 || fromMs > toMs || toMs > Hlc.MAX_PHYSICAL_MS) {
      throw new Malformed("period", "must be a valid time range");
    }
  }

  /** Asks for all keys of a chat. */
  public static KeyRequest ofAll(Address asker) {
    return new KeyRequest(asker, 0, Hlc.MAX_PHYSICAL_MS);
  }

  /** Parses the key request in a message; empty if the message is not one. */
  public static Optional<KeyRequest> of(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted && read.message().type() == TYPE
        ? of(read.message().author(), read.message().control())
        : Optional.empty();
  }

  static Optional<KeyRequest> of(Address asker, Bytes control) {
    if (control.length() != BYTES) {
      return Optional.empty();
    }
    ByteReader in = new ByteReader(control);
    try {
      return Optional.of(new KeyRequest(asker, in.u64(), in.u64()));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }

  Draft draft() {
    byte[] period = ByteBuffer.allocate(BYTES).putLong(fromMs).putLong(toMs).array();
    return Draft.control(TYPE, Bytes.of(period));
  }
}
