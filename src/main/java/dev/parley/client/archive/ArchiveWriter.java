package dev.parley.client.archive;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.RecordJson;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.DoubleConsumer;
import java.util.function.Function;

/** Writes what a device stores as records. It holds 30 days of one chat in memory at a time. */
final class ArchiveWriter {

  /** A record takes no further item beyond this, which keeps it below its limit in bytes. */
  private static final int BATCH_CHARS = 128 * 1024;

  private final Container.Output out;
  private final SigningKey key;
  private final ChatStorage storage;
  private final LocalHistory history;
  private final StoredKeys keys;
  private long messages;

  ArchiveWriter(Container.Output out, SigningKey key, ChatStorage storage) {
    this.out = out;
    this.key = key;
    this.storage = storage;
    this.history = storage.requireHistory();
    this.keys = new StoredKeys(storage.keys(), key.address());
  }

  Archive.Contents write(DoubleConsumer progress) throws IOException {
    long nowMs = history.nowMs();
    write(
        RecordKind.ACCOUNT,
        new ArchivedAccount(key, keys.secret(), List.of(), nowMs, history.fetchNotes().covered())
            .toJson());
    for (List<MapEntry> entries : MapEntry.inMessages(storage.shared().entries())) {
      write(RecordKind.MAP, MapEntry.encode(entries).view());
    }
    writeList(RecordKind.PEOPLE, "{\"people\":[", keys.people(), ArchiveWriter::person);
    List<Conversation> chats =
        history.whole().chats().stream().filter(line -> line.kind() != ChatKind.NETWORK).toList();
    Set<Hash> fetched = history.fetchNotes().chats();
    for (int i = 0; i < chats.size(); i++) {
      Conversation line = chats.get(i);
      writeChat(line, line.accepted() || fetched.contains(line.chat()));
      progress.accept((i + 1.0) / chats.size());
    }
    out.finish();
    return new Archive.Contents(Instant.ofEpochMilli(nowMs), chats.size(), messages, 0);
  }

  private void writeChat(Conversation line, boolean isAccepted) throws IOException {
    write(RecordKind.CHAT, new ArchivedChat(line).toJson(isAccepted));
    String start = "{\"chat_id\":\"" + line.chat().toHex() + "\",";
    List<MemberOp> ops = line.peer() == null ? storage.groups().ops(line.chat()) : List.of();
    writeList(RecordKind.OPS, start + "\"ops\":[", ops, ArchiveWriter::op);
    writeList(RecordKind.KEYS, start + "\"keys\":[", keys.keys(line.chat()), ArchivedKey::toJson);
    for (List<Kept> stored : history.whole().lasting(line.chat())) {
      List<Kept> part = storage.withoutDeleted(line.recipient(), stored);
      writeList(RecordKind.MESSAGES, start + "\"messages\":[", part, ArchivedMessage::toJson);
      messages += part.stream().filter(kept -> kept.posted().isText()).count();
    }
  }

  private static JsonObject person(StoredKeys.Person person) {
    return new JsonObject()
        .put("address", person.address().toString())
        .put("blob", RecordJson.base64(person.blob()))
        .put("ts", person.ts());
  }

  private static JsonObject op(MemberOp op) {
    JsonObject json = RecordJson.op(op);
    json.remove("sig");
    json.remove("sig_version");
    return json.put("op_id", op.key().toHex())
        .put("author", op.author().toString())
        .put("hlc", Long.toString(op.hlc()));
  }

  /**
   * Writes items in as many records as it takes.
   *
   * @param start the JSON before the first item of each record
   */
  private <T> void writeList(
      RecordKind kind, String start, List<T> items, Function<T, JsonObject> toJson)
      throws IOException {
    for (Iterator<T> left = items.iterator(); left.hasNext(); ) {
      StringJoiner body = new StringJoiner(",", start, "]}");
      while (left.hasNext() && body.length() < BATCH_CHARS) {
        body.add(Fields.CODEC.toString(toJson.apply(left.next())));
      }
      write(kind, body.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void write(RecordKind kind, JsonObject body) throws IOException {
    write(kind, Fields.CODEC.toString(body).getBytes(StandardCharsets.UTF_8));
  }

  private void write(RecordKind kind, byte[] body) throws IOException {
    out.write(kind.head(body.length));
    out.write(body);
  }
}
