package dev.parley.client.store;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The sync index: the positions of all messages that the node has listed and this device has
/// processed, even if it did not store them. Its range digests are compared with the node's.
public final class Inventory {

  private static final int HASH_BYTES = 16;
  private static final String IN_RANGE =
      " FROM inventory WHERE chat = ? AND (stamp, prefix) >= (?, ?) AND (stamp, prefix) < (?, ?)";

  private final DeviceDatabase database;

  Inventory(DeviceDatabase database) {
    this.database = database;
  }

  /// Returns the positions in `[from, before)`, newest first.
  public List<Position> between(Hash chat, Position from, Position before, int limit) {
    return database.query(
        "SELECT stamp, prefix" + IN_RANGE + " ORDER BY stamp DESC, prefix DESC LIMIT ?",
        row -> Position.ofColumns(row.getLong(1), row.getLong(2)),
        database.cipher.tag(chat),
        from.hlc(),
        from.column(),
        before.hlc(),
        before.column(),
        limit);
  }

  /// Computes the digest of a range of positions as a node does, in hex.
  public static String hashOf(List<Position> newestFirst) {
    ByteBuffer input = ByteBuffer.allocate(newestFirst.size() * 2 * Long.BYTES);
    newestFirst.forEach(one -> input.putLong(one.hlc()).putLong(one.prefix()));
    return HexFormat.of().formatHex(Blake3.hash(input.array()), 0, HASH_BYTES);
  }

  /// Returns those of the given positions that are in the inventory.
  public Set<Position> among(Hash chat, Collection<Position> positions) {
    long tag = database.cipher.tag(chat);
    return database.read(
        () -> positions.stream().filter(one -> has(tag, one)).collect(Collectors.toSet()));
  }

  private boolean has(long chat, Position position) {
    return 1
        == database.number(
            "SELECT 1 FROM inventory WHERE chat = ? AND stamp = ? AND prefix = ?",
            chat,
            position.hlc(),
            position.column());
  }

  public void add(Hash chat, Collection<Position> positions) {
    long tag = database.cipher.tag(chat);
    positions.forEach(one ->
        database.update(
            "INSERT OR IGNORE INTO inventory VALUES (?, ?, ?)", tag, one.hlc(), one.column()));
  }

  /// Replaces a range with the positions that the node lists now. Returns whether any have
  /// disappeared.
  public boolean replace(Hash chat, Position from, Position before, Set<Position> listed) {
    List<Position> gone = new ArrayList<>(between(chat, from, before, Integer.MAX_VALUE));
    gone.removeAll(listed);
    gone.forEach(one -> remove(database.cipher.tag(chat), one));
    add(chat, listed);
    return !gone.isEmpty();
  }

  void remove(long chat, Position position) {
    database.update(
        "DELETE FROM inventory WHERE chat = ? AND stamp = ? AND prefix = ?",
        chat,
        position.hlc(),
        position.column());
  }

  /// Removes the positions before the node's retention cutoff.
  public void removeBefore(Hash chat, Position cutoff) {
    database.update(
        "DELETE FROM inventory WHERE chat = ? AND stamp < ?",
        database.cipher.tag(chat),
        cutoff.hlc());
  }
}
