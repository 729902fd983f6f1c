package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Hash;
import org.jspecify.annotations.NullMarked;

/**
 * The result of a write.
 *
 * @param key the record's id, as computed by this client
 * @param chat the chat of the record. Only an identity has none, and no stable method returns its
 *     receipt
 * @param ts the signed time
 * @param hlc the record's hybrid logical timestamp, 0 for a read position
 * @param status {@code accepted}, {@code committed}, {@code replicated} or {@code known}
 */
@Stable
@NullMarked
public record Receipt(Hash key, Hash chat, long ts, long hlc, String status) {

  /** Whether a second node has confirmed the record. Only {@link WriteConcern#REPLICATED} asks. */
  public boolean isReplicated() {
    return status.equals("replicated");
  }
}
