package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.codec.CborReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Looks up how far users have read.
public final class ReadPositions {

  private final Database database;

  public ReadPositions(Database database) {
    this.database = database;
  }

  public @Nullable ReadPosition of(Address user, Hash chat) {
    return decode(database.get(Column.READS, Keys.readMark(user, chat)));
  }

  /// Looks up the read positions for several [keys][Keys#readMark] in one multi-get, in order.
  public List<@Nullable ReadPosition> at(List<byte[]> keys) {
    List<ReadPosition> positions = new ArrayList<>(keys.size());
    for (byte[] encoded : database.getReadable(Column.READS, keys)) {
      positions.add(decode(encoded));
    }
    return positions;
  }

  /// Reads only two fields of the record, since hashing it would take longer than the lookup.
  private static @Nullable ReadPosition decode(byte @Nullable [] encoded) {
    if (encoded == null) {
      return null;
    }
    CborReader in = new CborReader(encoded);
    in.map();
    skip(in, 3);
    long position = in.uint();
    skip(in, 3);
    return new ReadPosition(position, in.uint());
  }

  private static void skip(CborReader in, int items) {
    for (int i = 0; i < items; i++) {
      in.skip();
    }
  }
}
