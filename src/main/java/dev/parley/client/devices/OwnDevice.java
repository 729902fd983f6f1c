package dev.parley.client.devices;

import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * An entry in the user's device list. The list is informational: devices register voluntarily.
 *
 * @param name not escaped
 * @param seen when the device was last active, updated once a day
 * @param isNew whether the listed device was added after this one, and the user has not been
 *     notified
 */
public record OwnDevice(
    Bytes id, String name, Instant added, Instant seen, boolean isThis, boolean isNew) {

  static final int ID_BYTES = 16;

  static OwnDevice of(MapState.Row row, MapState state) {
    Bytes id = row.entry().key();
    long added = EntryKind.u64(row.effect());
    boolean isNew = !state.device.isEmpty() && added > EntryKind.u64(state.device);
    for (ByteBuffer in = ByteBuffer.wrap(state.noticed.view()); in.hasRemaining(); ) {
      isNew &= !MapEntry.take(in, ID_BYTES).equals(id);
    }
    String name =
        new String(
            row.effect().view(),
            Long.BYTES,
            row.effect().length() - Long.BYTES,
            StandardCharsets.UTF_8);
    return new OwnDevice(
        id,
        name,
        Instant.ofEpochMilli(added),
        Instant.ofEpochMilli(row.entry().time()),
        id.equals(state.deviceId),
        isNew);
  }
}
