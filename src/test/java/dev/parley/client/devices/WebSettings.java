package dev.parley.client.devices;

import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Makes the entries of the shared settings that Java reads, but only the web client writes.
public record WebSettings(InstantSource clock) {

  public MapEntry nickname(Address user, String name) {
    return entry(EntryKind.NAME, user, Bytes.of(name.getBytes(StandardCharsets.UTF_8)));
  }

  public MapEntry muted(Recipient chat, Instant until) {
    return entry(EntryKind.MUTED, SharedSettings.key(chat), EntryKind.u64(until.toEpochMilli()));
  }

  public MapEntry pinned(Recipient chat) {
    return entry(EntryKind.PINNED, SharedSettings.key(chat), EntryKind.u64(clock.millis()));
  }

  public MapEntry unpinned(Recipient chat) {
    return entry(EntryKind.PINNED, SharedSettings.key(chat), Bytes.EMPTY);
  }

  public MapEntry archived(Recipient chat, long newestHlc) {
    return entry(EntryKind.ARCHIVED, SharedSettings.key(chat), EntryKind.u64(newestHlc));
  }

  public MapEntry noReadReceipts() {
    return entry(EntryKind.SETTING, SharedSettings.READ_RECEIPTS, SharedSettings.FALSE);
  }

  /// Returns the names in the device list, which only the web client shows.
  public static List<String> deviceNames(SharedSettings settings) {
    return settings.state.rows(EntryKind.DEVICE).stream()
        .map(row -> row.effect().view())
        .map(value ->
            new String(value, Long.BYTES, value.length - Long.BYTES, StandardCharsets.UTF_8))
        .toList();
  }

  private MapEntry entry(EntryKind kind, Bytes key, Bytes value) {
    return new MapEntry(kind.number(), key, clock.millis(), value);
  }
}
