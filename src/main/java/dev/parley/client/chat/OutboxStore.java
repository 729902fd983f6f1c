package dev.parley.client.chat;

import static dev.parley.client.RefusedException.Reason.CONFLICT;

import dev.parley.base.MalformedException;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.Outbox.Entry;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.files.FileUpload;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.RequestFields;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores the entries of an [Outbox], as one FIFO queue for each chat. An entry with files can move
/// from the head of that queue to the chat's queue of uploads. The documents are:
///
/// - `queues`: the sequence numbers and the size of each chat's entries
/// - `CHAT/SEQUENCE`: an entry, and its attempts once it is signed
/// - `CHAT/SEQUENCE/INDEX`: the content of a file that has no path
///
/// Each change is one transaction, so neither a crash nor another process sees a part of it. The
/// methods block.
final class OutboxStore {

  private static final int MAX_ENTRIES = 2_000;
  private static final int MAX_BYTES = 100_000_000;

  /// The placeholder path of an attachment whose content was copied into the storage.
  private static final String NO_PATH = "";

  /// A minimal JSON codec, since Vert.x's default one initializes all of Jackson, which is slow.
  private static final JacksonCodec JSON = new JacksonCodec();

  /// One of the two queues of a chat. Each is sent in order, and independently of the other.
  record Lane(Recipient chat, boolean isUploads) {

    static Lane main(Recipient chat) {
      return new Lane(chat, false);
    }

    static Lane uploads(Recipient chat) {
      return new Lane(chat, true);
    }
  }

  record Item(Recipient chat, long sequence, JsonObject json) {

    Entry entry() {
      Bytes control =
          json.getString("control") == null ? Bytes.EMPTY : JsonFields.bytes(json, "control");
      Draft draft = Draft.of(json.getString("text"), json.getInteger("msg_type"), control);
      return new OutboxImpl.EntryImpl(id(), chat, Content.of(draft));
    }

    boolean isSigned() {
      return json.containsKey("digest");
    }

    /// Returns the first attempt, which is in the entry's own fields, and then the later ones.
    List<Repeats.Attempt> attempts() {
      List<JsonObject> later =
          json.containsKey("repeats") ? JsonFields.objects(json, "repeats") : List.of();
      return Stream.concat(isSigned() ? Stream.of(json) : Stream.empty(), later.stream())
          .map(one -> new Repeats.Attempt(JsonFields.hash(one, "digest"), one.getLong("ts")))
          .toList();
    }

    boolean isEncrypted() {
      return json.getBoolean("encrypted", true);
    }

    boolean needsUpload() {
      return !paths().isEmpty() && !isSigned();
    }

    private Hash id() {
      return JsonFields.hash(json, "id");
    }

    private JsonArray paths() {
      return json.getJsonArray("paths", new JsonArray());
    }

    private long bytes() {
      return json.getLong("bytes", 0L);
    }
  }

  /// The sequence numbers of a chat's uploads, and those from `head` to before `tail`.
  private record Queue(List<Long> uploads, long head, long tail, long bytes) {

    static final Queue EMPTY = new Queue(List.of(), 0, 0, 0);

    long size() {
      return uploads.size() + tail - head;
    }

    boolean has(long sequence) {
      return head <= sequence && sequence < tail || uploads.contains(sequence);
    }

    Queue with(Item last) {
      return new Queue(uploads, head, tail + 1, bytes + last.bytes());
    }

    /// Returns a copy without the first entry of one of the lanes.
    Queue without(Item first) {
      long left = bytes - first.bytes();
      return first.sequence == head
          ? new Queue(uploads, head + 1, tail, left)
          : new Queue(uploads.subList(1, uploads.size()), head, tail, left);
    }

    Queue withHeadAsUpload() {
      return new Queue(
          Stream.concat(uploads.stream(), Stream.of(head)).toList(), head + 1, tail, bytes);
    }
  }

  private final ChatStorageImpl storage;
  private final DeviceStore root;
  private final DeviceStore index;

  OutboxStore(ChatStorageImpl storage, DeviceStore root) {
    this.storage = storage;
    this.root = root;
    this.index = root.child("queues");
  }

  Entry add(
      Recipient chat,
      Content content,
      List<FileUpload> files,
      boolean isEncrypted,
      Supplier<Hash> newId) {
    JsonObject json = toJson(content, files).put("encrypted", isEncrypted);
    Entry entry =
        storage.write(() -> {
          requireRoom(chat, json.getLong("bytes"));
          return append(chat, json.put("id", newId.get().toHex()), files).entry();
        });
    files.forEach(FileUpload::close);
    return entry;
  }

  /// Throws unless the outbox has room for an entry. One chat may fill only half of the outbox, so
  /// that no chat can starve the others.
  private void requireRoom(Recipient chat, long bytes) {
    Map<Recipient, Queue> all = queues();
    Queue own = all.getOrDefault(chat, Queue.EMPTY);
    long totalEntries = all.values().stream().mapToLong(Queue::size).sum();
    long totalBytes = all.values().stream().mapToLong(Queue::bytes).sum();
    if (bytes > MAX_BYTES / 2) {
      throw new MalformedException(
          "the files are too large to copy into the outbox: give them as paths");
    } else if (totalEntries >= MAX_ENTRIES || totalBytes + bytes > MAX_BYTES) {
      throw new Outbox.FullException(totalEntries);
    } else if (own.size() >= MAX_ENTRIES / 2 || own.bytes + bytes > MAX_BYTES / 2) {
      throw new Outbox.FullException(own.size());
    }
  }

  private Item append(Recipient chat, JsonObject json, List<FileUpload> files) {
    Queue queue = queue(chat);
    Item item = new Item(chat, queue.tail, json);
    write(document(chat, item.sequence), json);
    for (int i = 0; i < files.size(); i++) {
      FileUpload file = files.get(i);
      if (file.path().isEmpty()) {
        fileDocument(item, i).update(_ -> Bytes.of(file.readAll()));
      }
    }
    setQueue(chat, queue.with(item));
    return item;
  }

  private static JsonObject toJson(Content content, List<FileUpload> files) {
    JsonObject json = contentJson(content);
    long copiedBytes =
        files.stream()
            .filter(file -> file.path().isEmpty())
            .mapToLong(file -> file.file().size())
            .sum();
    List<String> paths =
        files.stream().map(file -> file.path().map(Path::toString).orElse(NO_PATH)).toList();
    json.put("paths", new JsonArray(paths));
    return json.put("bytes", encode(json).length() + copiedBytes);
  }

  private static JsonObject contentJson(Content content) {
    Draft draft = content.toDraft();
    return new JsonObject()
        .put("msg_type", draft.type())
        .put("text", draft.text())
        .put("control", RequestFields.base64(draft.control()));
  }

  Set<Recipient> chats() {
    return queues().keySet();
  }

  @Nullable Item first(Lane lane) {
    return storage.write(() -> items(lane).findFirst().orElse(null));
  }

  /// Whether an entry is still queued. A sequence number is reused once its chat has no entries.
  boolean has(Item item) {
    return storage.write(() ->
        queue(item.chat).has(item.sequence)
            && item(item.chat, item.sequence).id().equals(item.id()));
  }

  List<Entry> entries(Recipient chat) {
    return storage.write(() -> items(chat).map(Item::entry).toList());
  }

  private Stream<Item> items(Recipient chat) {
    return Stream.concat(items(Lane.uploads(chat)), items(Lane.main(chat)));
  }

  private Stream<Item> items(Lane lane) {
    Queue queue = queue(lane.chat);
    return (lane.isUploads
            ? queue.uploads.stream()
            : LongStream.range(queue.head, queue.tail).boxed())
        .map(sequence -> item(lane.chat, sequence));
  }

  private Item item(Recipient chat, long sequence) {
    return new Item(chat, sequence, read(document(chat, sequence)));
  }

  /// Moves the first entry of a chat's main queue to its uploads, with new content. Does nothing if
  /// another program has moved, signed or removed the entry.
  void moveToUploads(Item item, Content content) {
    storage.write(() -> {
      if (item.equals(first(Lane.main(item.chat)))) {
        write(document(item.chat, item.sequence), item.json.copy().mergeIn(contentJson(content)));
        setQueue(item.chat, queue(item.chat).withHeadAsUpload());
      }
      return null;
    });
  }

  /// Opens the files of a text that is not signed yet.
  List<FileUpload> openFiles(Item item) {
    List<Attachment> attachments = ((Content.Text) item.entry().content()).files();
    List<FileUpload> files = new ArrayList<>();
    for (int i = 0; i < item.paths().size(); i++) {
      Attachment file = attachments.get(i);
      files.add(
          openFile(item, i, file)
              .describedAs(file.width(), file.height(), file.milliseconds(), file.preview()));
    }
    return files;
  }

  private FileUpload openFile(Item item, int number, Attachment queued) {
    String path = item.paths().getString(number);
    if (path.equals(NO_PATH)) {
      return FileUpload.of(queued.name(), fileDocument(item, number).read().view());
    }
    try {
      FileUpload file = FileUpload.of(Path.of(path));
      if (file.file().size() != queued.size() || !file.path().equals(Optional.of(Path.of(path)))) {
        file.close();
        throw new RefusedException(CONFLICT, path + " has changed since it was queued");
      }
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + path, e);
    }
  }

  /// Records the attempts, the last of which is about to be sent.
  ///
  /// @param content the signed content, with the ids and keys of its files
  /// @return false if the entry is gone, or has other attempts than the expected ones
  boolean compareAndSetAttempts(
      Item item, List<Repeats.Attempt> expected, List<Repeats.Attempt> attempts, Content content) {
    List<JsonObject> encoded =
        attempts.stream()
            .map(one -> JsonObject.of("digest", one.digest().toHex(), "ts", one.ts()))
            .toList();
    JsonObject json =
        item.json
            .copy()
            .mergeIn(contentJson(content))
            .mergeIn(encoded.getFirst())
            .put("repeats", new JsonArray(encoded.subList(1, encoded.size())));
    return storage.write(() -> {
      if (!has(item) || !item(item.chat, item.sequence).attempts().equals(expected)) {
        return false;
      }
      write(document(item.chat, item.sequence), json);
      return true;
    });
  }

  /// Removes the first entry of a lane. Idempotent.
  void remove(Item item) {
    storage.write(() -> {
      if (has(item)) {
        delete(item);
        setQueue(item.chat, queue(item.chat).without(item));
      }
      return null;
    });
  }

  /// Removes and returns the entries at the end of a chat's two queues that were never signed.
  List<Entry> removeUnsigned(Recipient chat) {
    return storage.write(() -> {
      Queue queue = queue(chat);
      long tail =
          items(Lane.main(chat))
              .filter(Item::isSigned)
              .mapToLong(item -> item.sequence + 1)
              .max()
              .orElse(queue.head);
      List<Item> removed =
          items(chat)
              .filter(
                  item -> item.sequence >= tail || item.sequence < queue.head && !item.isSigned())
              .toList();
      removed.forEach(this::delete);
      List<Long> uploads = new ArrayList<>(queue.uploads);
      uploads.removeAll(removed.stream().map(Item::sequence).toList());
      long freed = removed.stream().mapToLong(Item::bytes).sum();
      setQueue(chat, new Queue(uploads, queue.head, tail, queue.bytes - freed));
      return removed.stream().map(Item::entry).toList();
    });
  }

  private void delete(Item item) {
    document(item.chat, item.sequence).update(_ -> Bytes.EMPTY);
    for (int i = 0; i < item.paths().size(); i++) {
      fileDocument(item, i).update(_ -> Bytes.EMPTY);
    }
  }

  private Map<Recipient, Queue> queues() {
    Map<Recipient, Queue> all = new LinkedHashMap<>();
    for (Map.Entry<String, Object> field : read(index)) {
      JsonArray queue = (JsonArray) field.getValue();
      List<Long> uploads = IntStream.range(3, queue.size()).mapToObj(queue::getLong).toList();
      all.put(
          Recipient.parse(field.getKey()),
          new Queue(uploads, queue.getLong(0), queue.getLong(1), queue.getLong(2)));
    }
    return all;
  }

  private Queue queue(Recipient chat) {
    return queues().getOrDefault(chat, Queue.EMPTY);
  }

  private void setQueue(Recipient chat, Queue queue) {
    JsonObject all = read(index);
    if (queue.size() == 0) {
      all.remove(chat.toString());
    } else {
      all.put(
          chat.toString(),
          JsonArray.of(queue.head, queue.tail, queue.bytes).addAll(new JsonArray(queue.uploads)));
    }
    write(index, all);
  }

  private DeviceStore document(Recipient chat, long sequence) {
    return root.child(chat.toString()).child(Long.toString(sequence));
  }

  private DeviceStore fileDocument(Item item, int number) {
    return document(item.chat, item.sequence).child(Integer.toString(number));
  }

  private static JsonObject read(DeviceStore document) {
    Bytes stored = document.read();
    return stored.isEmpty()
        ? new JsonObject()
        : (JsonObject) JSON.fromString(new String(stored.view(), StandardCharsets.UTF_8));
  }

  private static void write(DeviceStore document, JsonObject json) {
    document.update(_ -> json.isEmpty() ? Bytes.EMPTY : encode(json));
  }

  private static Bytes encode(JsonObject json) {
    return Bytes.of(JSON.toString(json).getBytes(StandardCharsets.UTF_8));
  }
}
