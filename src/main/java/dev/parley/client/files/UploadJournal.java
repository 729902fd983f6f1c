package dev.parley.client.files;

import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Persists the started uploads that no message references yet, so that a later process can resume
/// or withdraw them. The methods block.
final class UploadJournal {

  /// The maximum age of a resumable upload, since a file's retention runs from the time of its
  /// record.
  private static final Duration MAX_AGE = Duration.ofDays(1);

  private static final int MAX_ENTRIES = 256;

  private final DeviceStore store;

  /// @param source the hash of the file's path; empty if it has none
  record Entry(Recipient chat, String source, Bytes key, Hash id, long begunMs) {

    boolean isAbandoned(long nowMs) {
      return nowMs - begunMs > MAX_AGE.toMillis();
    }

    @Override
    public String toString() {
      return id.toHex();
    }
  }

  UploadJournal(DeviceStore store) {
    this.store = store;
  }

  private static String source(@Nullable Path path) {
    return path == null
        ? ""
        : Hash.of(Blake3.hash(path.toString().getBytes(StandardCharsets.UTF_8))).toHex();
  }

  Optional<Entry> find(Recipient chat, @Nullable Path path, long nowMs) {
    String source = source(path);
    return entries(it -> it.chat.equals(chat) && it.source.equals(source) && path != null).stream()
        .filter(it -> !it.isAbandoned(nowMs))
        .reduce((_, newer) -> newer);
  }

  List<Entry> entries(Predicate<Entry> wanted) {
    return decode(store.read()).stream().filter(wanted).toList();
  }

  void add(SealedFile file, @Nullable Path path, long nowMs) {
    Entry entry = new Entry(file.chat(), source(path), file.cipher().key(), file.id(), nowMs);
    try {
      change(all -> {
        if (all.stream().noneMatch(other -> other.id.equals(entry.id))) {
          all.add(entry);
        }
        all.subList(0, Math.max(0, all.size() - MAX_ENTRIES)).clear();
      });
    } catch (StorageException _) {
      // Ignores the failed write, so that a full disk does not prevent sending. The upload just
      // cannot be resumed after a restart.
    }
  }

  void remove(List<Hash> ids) {
    if (!entries(entry -> ids.contains(entry.id)).isEmpty()) {
      change(all -> all.removeIf(entry -> ids.contains(entry.id)));
    }
  }

  private void change(Consumer<List<Entry>> change) {
    store.update(stored -> {
      List<Entry> all = decode(stored);
      change.accept(all);
      return encode(all);
    });
  }

  private static Bytes encode(List<Entry> all) {
    JsonArray json = new JsonArray();
    for (Entry entry : all) {
      json.add(
          new JsonObject()
              .put("chat", entry.chat.toString())
              .put("source", entry.source)
              .put("key", entry.key.toHex())
              .put("id", entry.id.toHex())
              .put("begun", entry.begunMs));
    }
    return Bytes.of(json.encode().getBytes(StandardCharsets.UTF_8));
  }

  private static List<Entry> decode(Bytes stored) {
    List<Entry> all = new ArrayList<>();
    if (!stored.isEmpty()) {
      for (Object item : new JsonArray(new String(stored.view(), StandardCharsets.UTF_8))) {
        JsonObject json = (JsonObject) item;
        all.add(
            new Entry(
                Recipient.parse(json.getString("chat")),
                json.getString("source"),
                Hash.parse(json.getString("key")),
                Hash.parse(json.getString("id")),
                json.getLong("begun")));
      }
    }
    return all;
  }
}
