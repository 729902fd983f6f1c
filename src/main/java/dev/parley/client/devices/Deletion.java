package dev.parley.client.devices;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The part of a chat that the user has deleted from their devices.
///
/// @param upTo all messages up to this HLC timestamp are deleted
/// @param hasReturned whether the chat has reappeared in the list
/// @param singles later deleted messages, each as its HLC timestamp and author
record Deletion(long upTo, boolean hasReturned, NavigableSet<Bytes> singles) {

  private static final int MAX_SINGLES = 32;
  private static final int HEADER_BYTES = Long.BYTES + 1;
  private static final int SINGLE_BYTES = Long.BYTES + Address.LENGTH;

  static boolean canRead(Bytes value) {
    int rest = value.length() - HEADER_BYTES;
    return rest >= 0
        && rest % SINGLE_BYTES == 0
        && rest / SINGLE_BYTES <= MAX_SINGLES
        && EntryKind.u64(value) >= 0;
  }

  static Deletion of(Bytes value) {
    ByteBuffer in = ByteBuffer.wrap(value.view());
    Deletion deletion = new Deletion(in.getLong(), in.get() == 1, new TreeSet<>());
    while (in.hasRemaining()) {
      deletion.singles.add(MapEntry.take(in, SINGLE_BYTES));
    }
    return deletion;
  }

  /// Merges a deletion entry into the earlier deletions of its chat.
  static Bytes effect(Bytes before, MapEntry entry) {
    // Ignores a timestamp in the future, which would irreversibly hide messages not yet written.
    if (entry.value().isEmpty()
        || Hlc.physicalMs(EntryKind.u64(entry.value())) > entry.time() + MapEntry.AHEAD_MS) {
      return before;
    }
    Deletion next = of(entry.value());
    Deletion old = before.isEmpty() ? next : of(before);
    Deletion later = old.upTo > next.upTo ? old : next;
    NavigableSet<Bytes> singles = new TreeSet<>(old.singles);
    singles.addAll(next.singles);
    singles.removeIf(single -> EntryKind.u64(single) <= later.upTo);
    while (singles.size() > MAX_SINGLES) {
      singles.pollFirst();
    }
    return new Deletion(later.upTo, later.hasReturned, singles).encode();
  }

  /// Whether a message is deleted. A null author matches any author.
  boolean covers(long hlc, @Nullable Address author) {
    return hlc <= upTo
        || singles.stream()
            .anyMatch(single ->
                EntryKind.u64(single) == hlc
                    && (author == null
                        || Arrays.equals(
                            single.view(),
                            Long.BYTES,
                            SINGLE_BYTES,
                            author.view(),
                            0,
                            Address.LENGTH)));
  }

  boolean exceeds(Deletion other) {
    return upTo > other.upTo || upTo == other.upTo && !other.singles.containsAll(singles);
  }

  Bytes encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + singles.size() * SINGLE_BYTES);
    out.putLong(upTo).put((byte) (hasReturned ? 1 : 0));
    singles.forEach(single -> out.put(single.view()));
    return Bytes.of(out.array());
  }
}
