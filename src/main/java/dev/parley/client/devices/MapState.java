package dev.parley.client.devices;

import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The content of a [DeviceMap]. It may be mutated only within [DeviceMap#change].
final class MapState {

  private static final int MAX_ENTRIES = 100_000;

  /// The size limit for merging entries, which leaves room for local changes.
  private static final int MAX_BYTES = 7 * 1024 * 1024;

  /// An entry with its sync state.
  ///
  /// @param sent the signed time of the newest message that carried the entry; 0 if it is unsent
  /// @param effect the effective value; see [EntryKind#effect]
  record Row(MapEntry entry, long sent, Bytes effect) {

    private int size() {
      return entry.size() + Long.BYTES + Short.BYTES + effect.length();
    }
  }

  final NavigableMap<Bytes, Row> rows = new TreeMap<>();

  /// The key and the value of this device's entry; empty while it is not in the list.
  Bytes deviceId = Bytes.EMPTY;

  Bytes device = Bytes.EMPTY;

  /// Unused, but the stored format has a place for it.
  Bytes noticed = Bytes.EMPTY;

  /// The digest of the user's encryption key when the own dialog was last read; initially empty.
  Bytes readWith = Bytes.EMPTY;

  /// When the own dialog was last read with a long overlap.
  long checkedMs;

  /// The HLC timestamp up to which the user's own dialog has been read.
  long readTo;

  private int rowBytes;

  @Nullable Row row(EntryKind kind, Bytes key) {
    return rows.get(MapEntry.id(kind.number(), key));
  }

  /// Returns the effective value of an entry; empty if it is unset.
  Bytes value(EntryKind kind, Bytes key) {
    Row row = row(kind, key);
    return row == null ? Bytes.EMPTY : row.effect;
  }

  /// The rows of a kind that have a value.
  List<Row> rows(EntryKind kind) {
    List<Row> found = new ArrayList<>();
    for (Row row :
        rows.subMap(
                MapEntry.id(kind.number(), Bytes.EMPTY),
                MapEntry.id(kind.number() + 1, Bytes.EMPTY))
            .values()) {
      if (!row.effect.isEmpty()) {
        found.add(row);
      }
    }
    return found;
  }

  /// Whether merging these entries would change nothing.
  boolean knowsAll(List<MapEntry> entries, long sent) {
    for (MapEntry entry : entries) {
      Row old = rows.get(entry.id());
      if (old == null
          || entry.supersedes(old.entry)
          || !old.entry.supersedes(entry) && sent > old.sent) {
        return false;
      }
    }
    return true;
  }

  /// Merges an entry if it wins by last-write-wins, and the size limits allow it.
  void merge(MapEntry entry, long sent, long nowMs) {
    Row old = rows.get(entry.id());
    if (entry.time() > nowMs + MapEntry.AHEAD_MS || old == null && rows.size() >= MAX_ENTRIES) {
      return;
    }
    if (old == null || entry.supersedes(old.entry)) {
      Row row = next(old, entry, sent);
      int growth = row.size() - (old == null ? 0 : old.size());
      if (growth <= 0 || rowBytes + growth <= MAX_BYTES) {
        put(row);
      }
    } else if (!old.entry.supersedes(entry) && sent > old.sent) {
      put(new Row(entry, sent, old.effect));
    }
  }

  /// Applies a change by the user. It gets a new timestamp even if the value is unchanged, to
  /// supersede concurrent changes from other devices.
  void set(EntryKind kind, Bytes key, Bytes value, long nowMs) {
    Row old = row(kind, key);
    long time = old == null ? nowMs : Math.max(nowMs, old.entry.time() + 1);
    put(next(old, new MapEntry(kind.number(), key, time, value), 0));
  }

  private static Row next(@Nullable Row old, MapEntry entry, long sent) {
    return new Row(entry, sent, EntryKind.effect(old == null ? Bytes.EMPTY : old.effect, entry));
  }

  void put(Row row) {
    Row old = rows.put(row.entry.id(), row);
    rowBytes += row.size() - (old == null ? 0 : old.size());
  }

  void markAllUnsent() {
    rows.replaceAll((_, row) -> new Row(row.entry, 0, row.effect));
  }

  static MapState decode(Bytes stored) {
    MapState state = new MapState();
    if (stored.isEmpty()) {
      return state;
    }
    ByteBuffer in = ByteBuffer.wrap(stored.view());
    state.deviceId = MapEntry.take(in, in.getInt());
    state.device = MapEntry.take(in, in.getInt());
    state.noticed = MapEntry.take(in, in.getInt());
    state.readWith = MapEntry.take(in, in.getInt());
    state.checkedMs = in.getLong();
    state.readTo = in.getLong();
    while (in.hasRemaining()) {
      state.put(new Row(MapEntry.read(in), in.getLong(), MapEntry.take(in, in.getShort())));
    }
    return state;
  }

  Bytes encode() {
    List<Bytes> fields = List.of(deviceId, device, noticed, readWith);
    int fieldBytes = fields.stream().mapToInt(field -> Integer.BYTES + field.length()).sum();
    ByteBuffer out = ByteBuffer.allocate(fieldBytes + 2 * Long.BYTES + rowBytes);
    fields.forEach(field -> out.putInt(field.length()).put(field.view()));
    out.putLong(checkedMs).putLong(readTo);
    for (Row row : rows.values()) {
      row.entry.write(out);
      out.putLong(row.sent).putShort((short) row.effect.length()).put(row.effect.view());
    }
    return Bytes.of(out.array());
  }
}
