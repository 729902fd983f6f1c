package dev.parley.client;

import dev.parley.protocol.Hash;

/**
 * The answer to a write was lost, so it may be stored or not. To write the same again could make a
 * second message: {@link ParleyClient#isStored} tells whether the first one arrived.
 */
public final class UnconfirmedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient Hash id;

  UnconfirmedException(Hash id, Throwable cause) {
    super("it may be stored or not: " + cause.getMessage(), cause);
    this.id = id;
  }

  /** The id of the message or op; of several ops the first. */
  public Hash id() {
    return id;
  }
}
