package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Hash;
import org.jspecify.annotations.NullMarked;

/** The result of a write. */
@Stable
@NullMarked
public interface Receipt {

  /** The record's id, as computed by this client. */
  Hash key();

  /**
   * The chat of the record. Only an identity has none, and no stable method returns its receipt.
   */
  Hash chat();

  /** The signed time. */
  long ts();

  /** The record's hybrid logical timestamp, 0 for a read position. */
  long hlc();

  /** {@code accepted}, {@code committed}, {@code replicated} or {@code known}. */
  String status();

  /** Whether a second node has confirmed the record. Only {@link WriteConcern#REPLICATED} asks. */
  default boolean isReplicated() {
    return status().equals("replicated");
  }
}
