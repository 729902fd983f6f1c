package dev.parley.client.devices;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.List;

/// The kinds of shared settings entries and their valid values. The order defines their wire
/// numbers.
enum EntryKind {
  ACCEPTED,
  NAME,
  VERIFIED,
  BLOCKED,
  MUTED,
  PINNED,
  ARCHIVED,
  DELETED,
  TIMER,
  SETTING,
  DEVICE,
  FORMER_KEY,
  NEW_KEY;

  static final Bytes YES = Bytes.of(new byte[] {1});
  static final int NAME_BYTES = 256;
  static final int TIMER_BYTES = Long.BYTES + Hash.LENGTH + Integer.BYTES;

  private static final List<EntryKind> ALL = List.of(values());

  int number() {
    return ordinal() + 1;
  }

  /// Returns the effective value after an entry has won a merge. The old value stays if the entry
  /// is malformed, or tries to undo an irreversible change.
  static Bytes effect(Bytes before, MapEntry entry) {
    Bytes value = entry.value();
    if (entry.kind() < 1 || entry.kind() > ALL.size()) {
      return value;
    }
    EntryKind kind = ALL.get(entry.kind() - 1);
    if (!value.isEmpty() && !kind.canRead(value)) {
      return before;
    }
    return switch (kind) {
      case ACCEPTED, FORMER_KEY -> value.compareTo(before) > 0 ? value : before;
      case TIMER -> value.compareTo(before) > 0 && u64(value) <= entry.time() ? value : before;
      case DELETED -> Deletion.effect(before, entry);
      default -> value;
    };
  }

  private boolean canRead(Bytes value) {
    int length = value.length();
    return switch (this) {
      case ACCEPTED, ARCHIVED -> length == Long.BYTES && u64(value) >= 0;
      case NAME -> length <= NAME_BYTES;
      case VERIFIED, MUTED, PINNED -> length == Long.BYTES && beginsWithTime(value);
      case BLOCKED, FORMER_KEY -> value.equals(YES);
      case DELETED -> Deletion.canRead(value);
      case TIMER -> length == TIMER_BYTES && beginsWithTime(value);
      case SETTING -> true;
      case DEVICE ->
          length >= Long.BYTES && length <= Long.BYTES + NAME_BYTES && beginsWithTime(value);
      case NEW_KEY -> length == Address.LENGTH;
    };
  }

  private static boolean beginsWithTime(Bytes value) {
    return u64(value) >= 0 && u64(value) <= MapEntry.LATEST;
  }

  /// Reads the 64-bit number at the start of a value.
  static long u64(Bytes value) {
    return ByteBuffer.wrap(value.view()).getLong();
  }

  static Bytes u64(long number) {
    return Bytes.of(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }
}
