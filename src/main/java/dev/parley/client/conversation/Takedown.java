package dev.parley.client.conversation;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.Comparator;

/// A revocable deletion: a purge, or a delete by another key than the text's. It hides the text at
/// once, and erases it after [MessageView#ADMIN_DELAY].
///
/// @param id the id of the op or of the delete
/// @param ts its signed time
/// @param receivedAt when this device first saw it
record Takedown(Hash id, Address by, long ts, long receivedAt) {

  static final Comparator<Takedown> BY_SIGNED_TIME =
      Comparator.comparingLong(Takedown::ts).thenComparing(Takedown::id);

  static Takedown of(Posted delete) {
    return new Takedown(delete.id(), delete.author(), delete.ts(), delete.receivedAt());
  }
}
