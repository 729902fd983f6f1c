package dev.parley.client.archive;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.RecordJson;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredChat;
import dev.parley.client.store.StoredMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.MemberOp;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.DoubleConsumer;
import java.util.function.Function;

/** Writes what a device stores as records. It holds only a few messages in memory at a time. */
final class ArchiveWriter {

  /** A record takes no further item beyond this, which keeps it below its limit in bytes. */
  private static final int BATCH_CHARS = 128 * 1024;

  private final Container.Output out;
  private final SigningKey key;
  private final ChatStorage storage;

  private final StoredKeys keys;
  private long messages;

  ArchiveWriter(Container.Output out, SigningKey key, ChatStorage storage) {
    this.out = out;
    this.key = key;
    this.storage = storage;

    this.keys = new StoredKeys(storage.keys(), key.address());
  }

  Archive.Contents write(DoubleConsumer progress) throws IOException {
    long nowMs = System.currentTimeMillis();
    write(
        RecordKind.ACCOUNT,
        new ArchivedAccount(key, keys.secret(), List.of(), nowMs, storage.coverage().covered())
            .toJson());
    for (List<MapEntry> entries : MapEntry.inMessages(storage.shared().entries())) {
      write(RecordKind.MAP, MapEntry.encode(entries).view());
    }
    writeList(RecordKind.PEOPLE, "{\"people\":[", keys.people().iterator(), ArchiveWriter::person);
    SharedSettings settings = storage.shared().read();
    List<StoredChat> chats =
        storage.chats().all().stream().filter(chat -> isWorthSaving(chat, settings)).toList();
    for (int i = 0; i < chats.size(); i++) {
      writeChat(chats.get(i), settings);
      progress.accept((i + 1.0) / chats.size());
    }
    out.finish();
    return new Archive.Contents(Instant.ofEpochMilli(nowMs), chats.size(), messages, 0);
  }

  /** The user's own dialog may have only the messages between devices. */
  private boolean isWorthSaving(StoredChat chat, SharedSettings settings) {
    return !chat.recipient.equals(new Recipient.Peer(key.address()))
        || chat.activity > 0
        || settings.isAccepted(chat.recipient, 0);
  }

  private void writeChat(StoredChat chat, SharedSettings settings) throws IOException {
    Conversation line =
        new Conversation(
            chat.recipient.chat(key.address()),
            chat.kind,
            chat.recipient instanceof Recipient.Peer it ? it.address() : null,
            "",
            chat.isAccepted,
            0,
            null,
            0,
            false,
            chat.readPosition,
            chat.peerRead);

    write(RecordKind.CHAT, new ArchivedChat(line).toJson());
    String start = "{\"chat_id\":\"" + line.chat().toHex() + "\",";
    List<MemberOp> ops = line.peer() == null ? storage.groups().ops(line.chat()) : List.of();
    writeList(RecordKind.OPS, start + "\"ops\":[", ops.iterator(), ArchiveWriter::op);
    writeList(
        RecordKind.KEYS,
        start + "\"keys\":[",
        keys.keys(line.chat()).iterator(),
        ArchivedKey::toJson);
    History history = storage.history();
    Iterator<StoredMessage> rows =
        history
            .scan(line.chat(), History.Range.OLDEST_FIRST)
            .filter(
                message ->
                    isLasting(message)
                        && !settings.isDeleted(
                            chat.recipient, message.posted().hlc(), message.posted().author()))
            .flatMap(message -> history.rowsOf(message).stream())
            .iterator();
    writeList(RecordKind.MESSAGES, start + "\"messages\":[", rows, this::message);
  }

  private static boolean isLasting(FullMessage message) {
    return message.attempts().get(0).isShown()
        && !(message.read().protection() instanceof Protection.Unreadable)
        && !message.posted().hasDisappeared(Long.MAX_VALUE);
  }

  private JsonObject message(StoredMessage row) {
    messages += row.posted().isText() ? 1 : 0;
    return ArchivedMessage.toJson(row);
  }

  private static JsonObject person(StoredKeys.Person person) {
    return new JsonObject()
        .put("address", person.address().toString())
        .put("blob", RecordJson.base64(person.blob()))
        .put("ts", person.ts());
  }

  private static JsonObject op(MemberOp op) {
    JsonObject json = RecordJson.listedOp(op);
    List.of("chat_id", "origin", "sig", "sig_version").forEach(json::remove);
    return json;
  }

  /**
   * Writes items in as many records as it takes.
   *
   * @param start the JSON before the first item of each record
   */
  private <T> void writeList(
      RecordKind kind, String start, Iterator<T> left, Function<T, JsonObject> toJson)
      throws IOException {
    while (left.hasNext()) {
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
