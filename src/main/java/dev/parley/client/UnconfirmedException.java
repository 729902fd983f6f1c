package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import dev.parley.protocol.Hash;

/// The response to a write was lost, so the record may or may not be stored. Repeating the write
/// could create a duplicate: [ParleyClient#isStored] tells whether the first one arrived. With
/// [ClientOptions#withRetry], the client repeats writes safely by itself.
@Stable
public final class UnconfirmedException extends ParleyException {

  private static final long serialVersionUID = 1;

  private final transient Hash id;

  private final long ts;

  public UnconfirmedException(Hash id, long ts, Throwable cause) {
    super("it may be stored or not: " + cause.getMessage(), cause);
    this.id = id;
    this.ts = ts;
  }

  /// Returns the signed time of the message; 0 for ops.
  long ts() {
    return ts;
  }

  /// Returns the id of the message or op; for several ops, the id of the first.
  public Hash id() {
    return id;
  }
}
