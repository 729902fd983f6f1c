package dev.parley.client.history;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Says when a file of the history has something to erase, so that nobody has to search for it. */
final class Deadlines {

  private static final int ENTRY_BYTES = Hash.LENGTH + Integer.BYTES + 1 + Long.BYTES;

  private final DeviceStore store;

  /**
   * The messages of a chat in one period.
   *
   * @param needsGroup whether the deadline is that of a delete which counts only if its author is
   *     still an admin; otherwise it is that of a timer
   */
  record Place(Hash chat, int period, boolean needsGroup) {}

  Deadlines(DeviceStore store) {
    this.store = store;
  }

  /** The places whose deadline has passed. */
  List<Place> due(long nowMs) {
    Map<Place, Long> all = decode(store.read());
    return all.keySet().stream().filter(place -> all.get(place) <= nowMs).toList();
  }

  /** Sets a deadline, unless the place has an earlier one. 0 means none. */
  void add(Place place, long atMs) {
    if (atMs != 0) {
      change(all -> all.merge(place, atMs, Math::min));
    }
  }

  /** Sets a deadline, or removes it if it is 0. */
  void replace(Place place, long atMs) {
    change(all -> all.compute(place, (same, old) -> atMs == 0 ? null : atMs));
  }

  void removeIf(Predicate<Hash> chat) {
    if (!store.read().isEmpty()) {
      change(all -> all.keySet().removeIf(place -> chat.test(place.chat)));
    }
  }

  private void change(Consumer<Map<Place, Long>> change) {
    store.update(
        stored -> {
          Map<Place, Long> all = decode(stored);
          change.accept(all);
          ByteBuffer out = ByteBuffer.allocate(all.size() * ENTRY_BYTES);
          all.forEach(
              (place, atMs) ->
                  out.put(place.chat.view())
                      .putInt(place.period)
                      .put((byte) (place.needsGroup ? 1 : 0))
                      .putLong(atMs));
          Bytes encoded = Bytes.of(out.array());
          return encoded.equals(stored) ? stored : encoded;
        });
  }

  private static Map<Place, Long> decode(Bytes stored) {
    Map<Place, Long> all = new LinkedHashMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(stored.view()); in.remaining() >= ENTRY_BYTES; ) {
      byte[] chat = new byte[Hash.LENGTH];
      in.get(chat);
      all.put(new Place(Hash.of(chat), in.getInt(), in.get() != 0), in.getLong());
    }
    return all;
  }
}
