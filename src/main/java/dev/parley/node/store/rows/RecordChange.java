package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The addition or removal of a record, as input for the [SyncIndex].
public record RecordChange(Domain domain, byte[] key, long hlc, boolean added) {

  private static final int LENGTH = 2 + Hash.LENGTH + Long.BYTES;

  /// `domain[1] key[32] hlc[8] added[1]` of each change.
  static byte[] encode(List<RecordChange> changes) {
    ByteBuffer out = ByteBuffer.allocate(LENGTH * changes.size());
    for (RecordChange change : changes) {
      out.put((byte) change.domain.ordinal()).put(change.key);
      out.putLong(change.hlc).put((byte) (change.added ? 1 : 0));
    }
    return out.array();
  }

  static List<RecordChange> decode(byte[] encoded) {
    if (encoded.length % LENGTH != 0) {
      throw new MalformedException(
          "journal", String.format(Locale.ROOT, "must consist of changes of %d bytes", LENGTH));
    }
    List<RecordChange> changes = new ArrayList<>(encoded.length / LENGTH);
    ByteBuffer in = ByteBuffer.wrap(encoded);
    while (in.hasRemaining()) {
      Domain domain = Domain.of(in.get());
      byte[] key = new byte[Hash.LENGTH];
      in.get(key);
      changes.add(new RecordChange(domain, key, in.getLong(), in.get() != 0));
    }
    return changes;
  }
}
