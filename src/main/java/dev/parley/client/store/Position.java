package dev.parley.client.store;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/// The sort key of a message in its chat. Nodes use the same order, and their cursors encode
/// positions.
///
/// @param prefix the first 8 bytes of the message's id, which break ties
public record Position(long hlc, long prefix) implements Comparable<Position> {

  public static final Position START = new Position(0, 0);
  public static final Position END = new Position(Long.MAX_VALUE, -1);

  /// The part of the prefix that a cursor leaves out.
  private static final long REST = 0xffff_ffffL;

  public static Position of(long hlc, Hash id) {
    return new Position(hlc, ByteBuffer.wrap(id.view()).getLong());
  }

  public static Position of(Message message) {
    return of(message.hlc(), message.key());
  }

  /// The position before all messages of a millisecond.
  public static Position atTime(long unixMs) {
    return unixMs > Hlc.MAX_PHYSICAL_MS ? END : new Position(Hlc.of(Math.max(0, unixMs), 0), 0);
  }

  /// Returns the position just before the messages at a cursor or a bare HLC timestamp.
  public static Position before(String cursor) {
    int dash = cursor.indexOf('-');
    try {
      return dash < 0
          ? new Position(Hlc.parse(cursor, "after"), 0)
          : new Position(
              Hlc.parse(cursor.substring(0, dash), "after"),
              (long) HexFormat.fromHexDigits(cursor, dash + 1, cursor.length()) << Integer.SIZE);
    } catch (IllegalArgumentException _) {
      throw new MalformedException("after", "must be the next of the previous page, or an hlc");
    }
  }

  /// Returns the position just after the messages at a cursor or a bare HLC timestamp.
  public static Position after(String cursor) {
    Position first = before(cursor);
    return new Position(first.hlc, cursor.contains("-") ? first.prefix | REST : -1).next();
  }

  public Position next() {
    return equals(END) ? END : new Position(prefix == -1 ? hlc + 1 : hlc, prefix + 1);
  }

  public long timeMs() {
    return Hlc.physicalMs(hlc);
  }

  public boolean isBefore(Position other) {
    return compareTo(other) < 0;
  }

  public Position orEarlier(Position other) {
    return isBefore(other) ? this : other;
  }

  public Position orLater(Position other) {
    return isBefore(other) ? other : this;
  }

  /// Returns the prefix with its sign bit flipped, so that SQLite's signed comparison yields the
  /// unsigned order.
  long column() {
    return prefix ^ Long.MIN_VALUE;
  }

  static Position ofColumns(long hlc, long column) {
    return new Position(hlc, column ^ Long.MIN_VALUE);
  }

  @Override
  public int compareTo(Position other) {
    int order = Long.compare(hlc, other.hlc);
    return order == 0 ? Long.compareUnsigned(prefix, other.prefix) : order;
  }

  // Compares by hand, since linking a record's generated methods would slow down short commands.
  @Override
  public boolean equals(Object other) {
    return other instanceof Position that && compareTo(that) == 0;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(hlc ^ prefix);
  }

  /// The position as a cursor.
  @Override
  public String toString() {
    return hlc + "-" + HexFormat.of().toHexDigits((int) (prefix >>> Integer.SIZE));
  }
}
