package dev.parley.client.devices;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This device's copy of the map that a user's devices share. Thread-safe, and several processes may
 * use its store at the same time. The methods block; do not call them on event loops.
 */
public final class DeviceMap {

  private final DeviceStore store;
  private @Nullable Bytes lastRead;
  @LateInit private SharedSettings settings;

  public DeviceMap(DeviceStore store) {
    this.store = store;
  }

  /** What the map says now. It is the same object for as long as nothing changes. */
  public synchronized SharedSettings read() {
    Bytes stored = store.read();
    if (!stored.equals(lastRead)) {
      settings = new SharedSettings(MapState.decode(stored));
      lastRead = stored;
    }
    return settings;
  }

  /** All entries, also removals and those of unknown kinds. */
  public List<MapEntry> entries() {
    return read().state.rows.values().stream().map(MapState.Row::entry).toList();
  }

  /** Merges entries. Those that win hold at once, and are sent to the other devices later. */
  public void merge(Collection<MapEntry> entries, long nowMs) {
    change(state -> entries.forEach(entry -> state.merge(entry, 0, nowMs)));
  }

  /** A chat that a device has found accepted; see {@link SharedSettings#isAccepted}. */
  public record Accepted(Recipient chat, long joined, long activityMs) {}

  /** Notes chats that the user has accepted. */
  public void addAccepted(Collection<Accepted> chats, long nowMs) {
    SharedSettings known = read();
    addFound(
        chats.stream()
            .filter(one -> !known.isAccepted(one.chat, one.joined))
            .map(
                one ->
                    new MapEntry(
                        EntryKind.ACCEPTED.number(),
                        SharedSettings.key(one.chat),
                        Math.max(0, Math.min(nowMs, one.activityMs)),
                        EntryKind.u64(one.joined)))
            .toList(),
        nowMs);
  }

  /** Notes the message that has set the timer of a dialog, since nodes will drop it. */
  public void addTimer(Address peer, Posted message, long nowMs) {
    long seconds = ((Content.Timer) message.content()).duration().toSeconds();
    ByteBuffer value = ByteBuffer.allocate(EntryKind.TIMER_BYTES);
    value.putLong(message.ts()).put(message.id().view()).putInt((int) seconds);
    addFound(
        List.of(
            new MapEntry(EntryKind.TIMER.number(), peer, message.ts(), Bytes.of(value.array()))),
        nowMs);
  }

  /** Notes that a deleted chat has returned to the list. */
  public void addReturn(Recipient chat, SharedSettings seen, long nowMs) {
    MapState.Row row = requireNonNull(seen.state.row(EntryKind.DELETED, SharedSettings.key(chat)));
    Deletion deleted = Deletion.of(row.effect());
    Bytes value = new Deletion(deleted.upTo(), true, deleted.singles()).encode();
    addFound(
        List.of(new MapEntry(row.entry().kind(), row.entry().key(), row.entry().time(), value)),
        nowMs);
  }

  /** Adds what a device finds out by itself. It has an old time, and replaces no later choice. */
  private void addFound(List<MapEntry> entries, long nowMs) {
    try {
      if (!entries.isEmpty() && !read().state.knowsAll(entries, 0)) {
        merge(entries, nowMs);
      }
    } catch (UncheckedIOException e) {
      // A full disk must not keep the user from chatting. The device finds it out again.
    }
  }

  /** Notes that the user has accepted a new key. It gets the nickname, mute and pin of the old. */
  public void addNewKey(Address old, Address next, long nowMs) {
    change(
        state -> {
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
    store.update(
        stored -> {
          MapState state = MapState.decode(stored);
          change.accept(state);
          Bytes changed = state.encode();
          return changed.equals(stored) ? stored : changed;
        });
  }
}
