package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hlc;
import java.util.Optional;

/**
 * A request for the keys of a chat's old messages.
 *
 * @param asker the user who gets the keys if the request is granted
 * @param fromMs when the first of the messages was stamped, in Unix milliseconds
 * @param toMs when the last one was stamped
 */
@Stable
public record KeyRequest(Address asker, long fromMs, long toMs) {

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
    return read.content() instanceof Content.AsksForKeys asks
        ? Optional.of(new KeyRequest(read.message().author(), asks.fromMs(), asks.toMs()))
        : Optional.empty();
  }

  Draft draft() {
    return new Content.AsksForKeys(fromMs, toMs).toDraft();
  }
}
