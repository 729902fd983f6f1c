package dev.parley.node.store.rows;

import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.rocksdb.RocksIterator;

/// Keys and small values that all domains use. Numbers are big-endian.
public final class Keys {

  public static final int HLC = 8;
  public static final int TIMELINE = 1 + HLC + Hash.LENGTH;

  private Keys() {}

  public static byte[] timeline(Domain domain, long hlc, Hash key) {
    return ByteBuffer.allocate(TIMELINE)
        .put((byte) domain.ordinal())
        .putLong(hlc)
        .put(key.view())
        .array();
  }

  public static byte[] timelineAt(Domain domain, long hlc) {
    return ByteBuffer.allocate(1 + HLC).put((byte) domain.ordinal()).putLong(hlc).array();
  }

  /// The newest timestamp in a domain up to `latest`; 0 if there is none.
  public static long newest(Database database, Domain domain, long latest) {
    try (RocksIterator rows = database.scan(Column.TIMELINE)) {
      rows.seekForPrev(Keys.timelineAt(domain, latest + 1));
      boolean found = rows.isValid() && rows.key()[0] == domain.ordinal();
      return found ? Keys.longAt(rows.key(), 1) : 0;
    }
  }

  public static byte[] fingerprint(long fingerprint) {
    return ByteBuffer.allocate(HLC).putLong(fingerprint).array();
  }

  public static byte[] readMark(Address user, Hash chat) {
    return ByteBuffer.allocate(Address.LENGTH + Hash.LENGTH)
        .put(user.view())
        .put(chat.view())
        .array();
  }

  public static long longAt(byte[] bytes, int offset) {
    return ByteBuffer.wrap(bytes, offset, 8).getLong();
  }

  public static Hash hash(byte[] bytes, int offset) {
    return Hash.of(slice(bytes, offset, Hash.LENGTH));
  }

  public static Address address(byte[] bytes, int offset) {
    return Address.of(slice(bytes, offset, Address.LENGTH));
  }

  public static byte[] slice(byte[] bytes, int offset, int length) {
    return Arrays.copyOfRange(bytes, offset, offset + length);
  }

  public static byte[] join(byte[]... parts) {
    int length = 0;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteBuffer out = ByteBuffer.allocate(length);
    for (byte[] part : parts) {
      out.put(part);
    }
    return out.array();
  }

  public static boolean startsWith(byte[] key, byte[] prefix) {
    return key.length >= prefix.length
        && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
  }
}
