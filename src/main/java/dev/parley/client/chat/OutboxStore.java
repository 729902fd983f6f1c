package dev.parley.client.chat;

import dev.parley.base.Malformed;
import dev.parley.client.Recipient;
import dev.parley.client.RecordJson;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.files.FileException;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.StorageException;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Keeps the letters of the outbox, so that the next program sends what this one could not. Several
 * programs may send from it at the same time. The methods block.
 */
final class OutboxStore {

  /** Vert.x's default codec initializes all of Jackson, which is slow. */
  private static final JacksonCodec JSON = new JacksonCodec();

  /** Another program has sent a letter, or has begun to. */
  static final class Taken extends RuntimeException {

    private static final long serialVersionUID = 1;

    final boolean isSent;

    Taken(boolean isSent) {
      super("another program sends this message");
      this.isSent = isSent;
    }
  }

  private final DeviceStore store;

  OutboxStore(ChatStorage storage) {
    this.store = storage.document("outbox");
  }

  void add(OutboxLetter letter) {
    JsonObject json = JsonObject.of("chat", letter.chat.toString(), "written", letter.writtenMs);
    if (letter.text != null) {
      json.put("concern", letter.text.concern().name()).put("encrypted", letter.text.isEncrypted());
      json.put(
          "paths",
          new JsonArray(
              letter.uploads().stream()
                  .map(file -> file.path().map(Path::toString).orElse(""))
                  .toList()));
    }
    change(all -> all.put(letter.id.toHex(), put(json, letter.content)));
    letter.isStored = true;
  }

  static JsonObject put(JsonObject json, Content content, Repeats.Attempt first) {
    return put(json, content).put("digest", first.digest().toHex()).put("ts", first.ts());
  }

  private static JsonObject put(JsonObject json, Content content) {
    Draft draft = content.toDraft();
    return json.put("msg_type", draft.type())
        .put("text", draft.text())
        .put("control", RecordJson.base64(draft.control()));
  }

  /**
   * Notes that an attempt is about to be sent.
   *
   * @throws Taken if another program was first. The letter then has that program's attempt.
   */
  void claim(OutboxLetter letter, Content content, Repeats.Attempt first) {
    try {
      change(
          all -> {
            JsonObject json = all.getJsonObject(letter.id.toHex());
            if (json == null) {
              throw new Taken(true);
            } else if (letter.text != null && !Objects.equals(firstOf(json), letter.first)) {
              letter.content = contentOf(json);
              letter.first = firstOf(json);
              throw new Taken(false);
            }
            put(json, content, first);
          });
    } catch (StorageException e) {
      if (letter.first == null) {
        // The next program would not know of this attempt, and send the text a second time.
        throw e;
      }
    }
  }

  void remove(OutboxLetter letter) {
    change(all -> all.remove(letter.id.toHex()));
  }

  /**
   * The letters that earlier programs have left, the oldest first.
   *
   * @param lost gets each whose files can no longer be read
   */
  List<OutboxLetter> load(BiConsumer<OutboxLetter, IOException> lost) {
    List<OutboxLetter> letters = new ArrayList<>();
    for (Map.Entry<String, Object> stored : parse(store.read())) {
      JsonObject json = (JsonObject) stored.getValue();
      Hash id = Hash.parse(stored.getKey());
      try {
        letters.add(letterOf(id, json, firstOf(json) == null ? uploadsOf(json) : List.of()));
      } catch (IOException e) {
        OutboxLetter letter = letterOf(id, json, List.of());
        remove(letter);
        lost.accept(letter, e);
      }
    }
    return letters;
  }

  private OutboxLetter letterOf(Hash id, JsonObject json, List<FileUpload> uploads) {
    Content content = contentOf(json);
    Outgoing text =
        content instanceof Content.Text it
            ? new Outgoing(
                it.text(),
                it.replyTo(),
                uploads,
                it.markup(),
                it.forwarded(),
                WriteConcern.valueOf(json.getString("concern")),
                json.getBoolean("encrypted"),
                it.poll())
            : null;
    OutboxLetter letter =
        new OutboxLetter(
            this,
            id,
            Recipient.parse(json.getString("chat")),
            json.getLong("written"),
            text,
            content);
    letter.first = firstOf(json);
    letter.isStored = true;
    return letter;
  }

  private static List<FileUpload> uploadsOf(JsonObject json) throws IOException {
    List<FileUpload> uploads = new ArrayList<>();
    for (Object path : json.getJsonArray("paths", new JsonArray())) {
      if (path.toString().isEmpty()) {
        throw new IOException("its file was not kept");
      }
      try {
        uploads.add(FileUpload.of(Path.of(path.toString())));
      } catch (Malformed | FileException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return uploads;
  }

  static Content contentOf(JsonObject json) {
    return Content.of(
        new Draft(json.getString("text"), json.getInteger("msg_type"), RecordJson.control(json)));
  }

  static Repeats.Attempt firstOf(JsonObject json) {
    return json.containsKey("digest")
        ? new Repeats.Attempt(RecordJson.hash(json, "digest"), json.getLong("ts"))
        : null;
  }

  private void change(Consumer<JsonObject> change) {
    store.update(
        stored -> {
          JsonObject all = parse(stored);
          change.accept(all);
          return all.isEmpty()
              ? Bytes.EMPTY
              : Bytes.of(JSON.toString(all).getBytes(StandardCharsets.UTF_8));
        });
  }

  static JsonObject parse(Bytes stored) {
    return stored.isEmpty()
        ? new JsonObject()
        : (JsonObject) JSON.fromString(new String(stored.view(), StandardCharsets.UTF_8));
  }
}
