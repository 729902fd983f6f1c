package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Hash;

/// The result of a write.
@Stable
public interface Receipt {

  /// Returns the record's id, as computed by this client.
  Hash key();

  Hash chat();

  /// Returns the signed time.
  long ts();

  /// Returns the record's hybrid logical timestamp, 0 for a read position.
  long hlc();

  /// `accepted`, `committed`, `replicated` or `known`.
  String status();

  /// Returns whether a sibling has acknowledged the record. That requires
  /// [WriteConcern#REPLICATED].
  default boolean isReplicated() {
    return status().equals("replicated");
  }
}
