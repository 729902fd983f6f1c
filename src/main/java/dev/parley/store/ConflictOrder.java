package dev.parley.store;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.SignedRecord;
import java.util.Comparator;

/** Comparators that decide which of two copies of a record is kept, the same on all nodes. */
final class ConflictOrder {

  /** For equal content: the lower copy by {@code (origin, sig)}. */
  static final Comparator<SignedRecord> BY_ORIGIN =
      Comparator.<SignedRecord, Bytes>comparing(record -> record.signed().origin())
          .thenComparing(record -> record.signed().signature());

  /** For messages and ops: the lower copy by {@code (hlc, origin, sig)}. */
  static final Comparator<SignedRecord> ORDER =
      Comparator.comparingLong(SignedRecord::hlc).thenComparing(BY_ORIGIN);

  private ConflictOrder() {}
}
