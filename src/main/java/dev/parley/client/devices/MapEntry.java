package dev.parley.client.devices;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// An entry of the settings map that a user's devices share.
///
/// @param time the last-write-wins timestamp, in Unix milliseconds
/// @param value empty for a tombstone
public record MapEntry(int kind, Bytes key, long time, Bytes value) {

  /// The largest timestamp that an entry can have.
  static final long LATEST = (1L << 47) - 1;

  /// How far in the future an entry may be dated. Later entries are ignored, since no change could
  /// supersede them.
  static final long AHEAD_MS = 10 * 60_000;

  private static final int MAX_VALUE_BYTES = 1_024;
  private static final int MAX_MESSAGE_BYTES = 32_768;
  private static final int HEADER_BYTES = 12;

  public MapEntry {
    if (kind < 0
        || kind > 0xff
        || key.length() > 0xff
        || time < 0
        || time > LATEST
        || value.length() > MAX_VALUE_BYTES) {
      throw new MalformedException("an entry of the shared settings breaks a limit");
    }
    // Normalizes to plain Bytes, since an Address does not equal Bytes with the same content.
    key = Bytes.of(key.view());
    value = Bytes.of(value.view());
  }

  /// Returns the entry's kind and key as one id. Entries with the same id replace each other.
  Bytes id() {
    return id(kind, key);
  }

  static Bytes id(int kind, Bytes key) {
    return Bytes.of(ByteBuffer.allocate(1 + key.length()).put((byte) kind).put(key.view()).array());
  }

  boolean supersedes(MapEntry other) {
    return time > other.time || time == other.time && value.compareTo(other.value) > 0;
  }

  int size() {
    return HEADER_BYTES + key.length() + value.length();
  }

  void write(ByteBuffer out) {
    out.put((byte) kind).put((byte) key.length()).put(key.view()).putLong(time);
    out.putShort((short) value.length()).put(value.view());
  }

  static MapEntry read(ByteBuffer in) {
    int kind = Byte.toUnsignedInt(in.get());
    Bytes key = take(in, Byte.toUnsignedInt(in.get()));
    return new MapEntry(kind, key, in.getLong(), take(in, Short.toUnsignedInt(in.getShort())));
  }

  static Bytes take(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  /// The `control` of a message with these entries.
  public static Bytes encode(List<MapEntry> entries) {
    ByteBuffer out = ByteBuffer.allocate(entries.stream().mapToInt(MapEntry::size).sum());
    entries.forEach(entry -> entry.write(out));
    return Bytes.of(out.array());
  }

  /// Decodes entries; throws [MalformedException] if one is truncated or exceeds a limit.
  public static List<MapEntry> decode(Bytes control) {
    List<MapEntry> entries = new ArrayList<>();
    try {
      for (ByteBuffer in = ByteBuffer.wrap(control.view()); in.hasRemaining(); ) {
        entries.add(read(in));
      }
    } catch (BufferUnderflowException _) {
      throw new MalformedException("an entry of the shared settings is truncated");
    }
    return entries;
  }

  /// Returns the valid entries of a message with the given signed time.
  static List<MapEntry> in(String text, Bytes control, long ts) {
    try {
      return text.isEmpty()
          ? decode(control).stream().filter(entry -> entry.time <= ts).toList()
          : List.of();
    } catch (MalformedException _) {
      return List.of();
    }
  }

  /// Splits entries into groups that fit into one message each.
  public static List<List<MapEntry>> inMessages(List<MapEntry> entries) {
    List<List<MapEntry>> groups = new ArrayList<>();
    int size = MAX_MESSAGE_BYTES;
    for (MapEntry entry : entries) {
      if (size + entry.size() > MAX_MESSAGE_BYTES) {
        groups.add(new ArrayList<>());
        size = 0;
      }
      groups.getLast().add(entry);
      size += entry.size();
    }
    return groups;
  }
}
