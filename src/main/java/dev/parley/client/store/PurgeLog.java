package dev.parley.client.store;

import static java.util.Objects.requireNonNull;

import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.PurgeIndex;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.network.Purge;
import dev.parley.client.network.SignedPurge;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Persists when this device first saw each purge, and schedules the erasure of what it covers. A
/// signed time cannot start the undo period, since its author can backdate it. Thread-safe; call it
/// outside transactions.
public final class PurgeLog {

  /// The local state of one purge.
  ///
  /// @param size the purge's [`size`][#sizeOf]. A later confirmation can widen an account deletion,
  ///   which restarts the undo period
  private record Entry(long receivedAt, long size, boolean isScheduled) {}

  private final ChatStorageImpl storage;
  private final DeviceStore document;
  private List<SignedPurge> purges = List.of();
  private Map<Hash, Entry> entries = new HashMap<>();
  private PurgeIndex index = PurgeIndex.NONE;

  public PurgeLog(ChatStorageImpl storage) {
    this.storage = storage;
    this.document = storage.document("purges");
  }

  /// Records the purges that are in force now, and returns their index.
  public synchronized PurgeIndex update(List<SignedPurge> inForce, long nowMs) {
    if (!inForce.equals(purges)) {
      Map<Hash, Entry> stored = decode(document.read());
      entries =
          inForce.stream()
              .collect(
                  Collectors.toMap(
                      SignedPurge::id,
                      purge ->
                          Optional.ofNullable(stored.get(purge.id()))
                              .filter(entry -> entry.size == sizeOf(purge.scope()))
                              .orElseGet(() -> new Entry(nowMs, sizeOf(purge.scope()), false))));
      index = new PurgeIndex(inForce, purge -> entryOf(purge).receivedAt);
      if (!entries.equals(stored)) {
        tryToSave();
      }
    }
    purges = inForce;
    return index;
  }

  private void tryToSave() {
    try {
      document.update(_ -> encode(entries));
    } catch (StorageException _) {
      // A full disk must not prevent reading. The undo period then starts again after a restart.
    }
  }

  /// Schedules an erasure check of the stored texts under each purge whose undo period has ended.
  public synchronized void scheduleErasure(long nowMs) {
    List<SignedPurge> due =
        purges.stream()
            .filter(purge -> !entryOf(purge).isScheduled)
            .filter(
                purge -> entryOf(purge).receivedAt + MessageView.ADMIN_DELAY.toMillis() <= nowMs)
            .toList();
    if (due.isEmpty()) {
      return;
    }
    List<Purge> scopes = due.stream().map(SignedPurge::scope).toList();
    for (StoredChat chat : storage.chats().all()) {
      if (chat.recipient instanceof Recipient.Group group) {
        storage.history().checkPurged(group.chat(), scopes, nowMs);
      }
    }
    // Saved last, so that a crash repeats the scheduling.
    due.forEach(purge ->
        entries.put(purge.id(), new Entry(entryOf(purge).receivedAt, sizeOf(purge.scope()), true)));
    document.update(_ -> encode(entries));
  }

  private Entry entryOf(SignedPurge purge) {
    return requireNonNull(entries.get(purge.id()));
  }

  private static int sizeOf(Purge scope) {
    return scope.messages().size() + scope.chats().size() + scope.authors().size();
  }

  private static Bytes encode(Map<Hash, Entry> entries) {
    CborOutput out = new CborOutput(48 * entries.size());
    entries.forEach((id, entry) ->
        out.bytes(id).uint(entry.receivedAt).uint(entry.size).uint(entry.isScheduled ? 1 : 0));
    return Bytes.of(out.toArray());
  }

  private static Map<Hash, Entry> decode(Bytes stored) {
    Map<Hash, Entry> entries = new HashMap<>();
    for (CborReader in = new CborReader(stored.view()); !in.atEnd(); ) {
      entries.put(Hash.of(in.bytes(Hash.LENGTH)), new Entry(in.uint(), in.uint(), in.uint() == 1));
    }
    return entries;
  }
}
