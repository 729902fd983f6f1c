package dev.parley.node.store.rows;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.SignedRecord;
import java.util.Comparator;

/// Deterministic conflict resolution between two copies of a record, so that all replicas keep the
/// same one.
public final class ConflictOrder {

  /// Orders copies with equal content by `(hlc, origin, sig)`. The lowest wins.
  public static final Comparator<SignedRecord> ORDER =
      Comparator.comparingLong(SignedRecord::hlc)
          .<Bytes>thenComparing(record -> record.signed().origin())
          .thenComparing(record -> record.signed().signature());

  private ConflictOrder() {}
}
