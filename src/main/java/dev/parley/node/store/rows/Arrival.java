package dev.parley.node.store.rows;

import dev.parley.base.MalformedException;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// A row of the arrival log: it says that a record was new to the node, and whom it concerns.
///
/// @param number the sequence number of the arrival at this node
/// @param version distinguishes records that replace each other under one key
/// @param tag the key by which the arrival is looked up: see [Tag]
/// @param other a second tag, [Tag#NONE] if one is enough
public record Arrival(long number, Domain domain, Hash key, long version, long tag, long other) {

  /// The version of a message or op whose copy has replaced one with a higher HLC timestamp.
  static final long RESTAMPED = 1;

  private static final int LENGTH = 1 + Hash.LENGTH + 3 * Long.BYTES;

  /// The bytes of the record's key in a cursor. They detect a cursor whose number now belongs to
  /// another record, or that is from another database.
  private static final int CHECKED_BYTES = 4;

  public static Arrival of(byte[] key, byte[] value) {
    if (value.length != LENGTH) {
      throw new MalformedException("arrival", "must be " + LENGTH + " bytes");
    }
    ByteBuffer in = ByteBuffer.wrap(value);
    Domain domain = Domain.of(in.get());
    byte[] id = new byte[Hash.LENGTH];
    in.get(id);
    return new Arrival(
        Keys.longAt(key, 0), domain, Hash.of(id), in.getLong(), in.getLong(), in.getLong());
  }

  public static byte[] keyOf(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  public byte[] encode() {
    return ByteBuffer.allocate(LENGTH)
        .put((byte) domain.ordinal())
        .put(key.view())
        .putLong(version)
        .putLong(tag)
        .putLong(other)
        .array();
  }

  /// Whether `record`, now stored under the key, is still the version that arrived.
  public boolean isOf(SignedRecord record) {
    return version == version(record);
  }

  /// Whether this arrival only lowered the HLC timestamp of a known message or op.
  public boolean isRestamping() {
    return version == RESTAMPED && (domain == Domain.MESSAGES || domain == Domain.MEMBERS);
  }

  /// A value that identifies the version of a replaceable record; 0 for messages and ops.
  static long version(SignedRecord record) {
    return switch (record) {
      case ReadMark mark -> mark.position();
      case Message _, MemberOp _ -> 0;
      case Identity _, FileRecord _ -> Keys.longAt(record.digest().view(), 0);
    };
  }

  /// The position after this arrival, which is this node's part of a client's cursor.
  public String cursor() {
    return number + "-" + HexFormat.of().formatHex(key.view(), 0, CHECKED_BYTES);
  }

  /// The position after this arrival for an export or a stream of committed messages. Replicas
  /// often have the same record at the same number, after different ones, so it names the database
  /// too.
  public String exportCursor(Database database) {
    int check = ByteBuffer.wrap(key.view()).getInt() ^ database.lineage();
    return number + "-" + HexFormat.of().toHexDigits(check);
  }

  /// The number in a cursor, negative if the cursor is malformed.
  public static long numberIn(String cursor) {
    int end = cursor.indexOf('-');
    try {
      return end < 0 ? -1 : Long.parseLong(cursor, 0, end, 10);
    } catch (NumberFormatException _) {
      return -1;
    }
  }
}
