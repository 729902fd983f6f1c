package dev.parley.client.devices;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// This device's replica of the settings map, a last-write-wins CRDT shared by a user's devices.
/// Thread-safe, and several processes may use its store concurrently. The methods block; do not
/// call them on event loops.
public final class DeviceMap {

  private final DeviceStore store;
  private @Nullable Bytes lastRead;
  @LateInit private SharedSettings settings;

  public DeviceMap(DeviceStore store) {
    this.store = store;
  }

  /// Returns a snapshot of the settings. The same instance is returned until they change.
  public synchronized SharedSettings read() {
    Bytes stored = store.read();
    if (!stored.equals(lastRead)) {
      settings = new SharedSettings(MapState.decode(stored));
      lastRead = stored;
    }
    return settings;
  }

  /// Returns all entries, including tombstones and entries of unknown kinds.
  public List<MapEntry> entries() {
    return read().state.rows.values().stream().map(MapState.Row::entry).toList();
  }

  /// Merges entries. The winning ones take effect immediately, and are sent to the other devices
  /// later.
  public void merge(Collection<MapEntry> entries, long nowMs) {
    change(state -> entries.forEach(entry -> state.merge(entry, 0, nowMs)));
  }

  /// A chat that a device has found accepted; see [SharedSettings#isAccepted].
  public record Accepted(Recipient chat, long joined, long activityMs) {}

  public void addAccepted(Collection<Accepted> chats, long nowMs) {
    SharedSettings known = read();
    addFound(
        chats.stream()
            .filter(one -> !known.isAccepted(one.chat, one.joined))
            .map(one ->
                new MapEntry(
                    EntryKind.ACCEPTED.number(),
                    SharedSettings.key(one.chat),
                    Math.max(0, Math.min(nowMs, one.activityMs)),
                    EntryKind.u64(one.joined)))
            .toList(),
        nowMs);
  }

  /// Records the message that set a dialog's timer, so that the timer outlives the nodes'
  /// retention.
  public void addTimer(Address peer, Posted message, long nowMs) {
    long seconds = ((Content.Timer) message.content()).duration().toSeconds();
    ByteBuffer value = ByteBuffer.allocate(EntryKind.TIMER_BYTES);
    value.putLong(message.ts()).put(message.id().view()).putInt((int) seconds);
    addFound(
        List.of(
            new MapEntry(EntryKind.TIMER.number(), peer, message.ts(), Bytes.of(value.array()))),
        nowMs);
  }

  /// Notes that a deleted chat has returned to the list.
  public void addReturn(Recipient chat, SharedSettings seen, long nowMs) {
    MapState.Row row = requireNonNull(seen.state.row(EntryKind.DELETED, SharedSettings.key(chat)));
    Deletion deleted = Deletion.of(row.effect());
    Bytes value = new Deletion(deleted.upTo(), true, deleted.singles()).encode();
    addFound(
        List.of(new MapEntry(row.entry().kind(), row.entry().key(), row.entry().time(), value)),
        nowMs);
  }

  /// Adds entries that the device has inferred. They have old timestamps, so they never override a
  /// later choice of the user.
  private void addFound(List<MapEntry> entries, long nowMs) {
    try {
      if (!entries.isEmpty() && !read().state.knowsAll(entries, 0)) {
        merge(entries, nowMs);
      }
    } catch (StorageException _) {
      // Ignores the failure: a full disk must not prevent chatting, and the entries will be
      // inferred again.
    }
  }

  /// Records that the user has accepted a successor key, which inherits the old key's nickname,
  /// mute and pin.
  public void addNewKey(Address old, Address next, long nowMs) {
    change(state -> {
      state.set(EntryKind.NEW_KEY, old, next, nowMs);
      state.set(EntryKind.ACCEPTED, next, EntryKind.u64(0), nowMs);
      for (EntryKind kind : List.of(EntryKind.NAME, EntryKind.MUTED, EntryKind.PINNED)) {
        if (state.row(kind, next) == null && !state.value(kind, old).isEmpty()) {
          state.set(kind, next, state.value(kind, old), nowMs);
        }
      }
    });
  }

  void change(Consumer<MapState> change) {
    store.update(stored -> {
      MapState state = MapState.decode(stored);
      change.accept(state);
      Bytes changed = state.encode();
      return changed.equals(stored) ? stored : changed;
    });
  }
}
