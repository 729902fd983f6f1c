package dev.parley.client.archive;

import dev.parley.base.Malformed;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.RecordJson;
import dev.parley.client.content.Content;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.e2ee.StoredKeys.Person;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.MemberOp;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;

/** Reads the records of an archive once, and checks their form and order. */
final class ArchiveReader {

  private static final int MAX_RECORD_BYTES = 1024 * 1024;
  private static final int MAX_CHATS = 100_000;

  /** The index of a file's list, where the other records have that of a piece. */
  private static final int LIST_INDEX = -1;

  /** Gets the records after the account. */
  interface Visitor {
    default void map(List<MapEntry> entries) {}

    default void people(List<Person> people) {}

    default void chat(ArchivedChat chat) {}

    default void ops(Hash chat, List<MemberOp> ops) {}

    default void keys(Hash chat, List<StoredKeys.Key> keys) {}

    default void messages(Conversation chat, List<ArchivedMessage> messages) {}
  }

  private record Raw(RecordKind kind, byte[] body) {}

  private record Keys(Hash chat, List<StoredKeys.Key> items) {}

  private record Messages(Conversation chat, List<ArchivedMessage> items) {}

  private final Container.Input in;
  private final ArchivedAccount account;

  /** By the id that the archive uses. */
  private final Map<Hash, Conversation> chats = new HashMap<>();

  private long messages;
  private int files;

  ArchiveReader(Container.Input in) throws IOException {
    this.in = in;
    Raw first = next();
    if (first.kind != RecordKind.ACCOUNT) {
      throw new Malformed("it does not begin with the account");
    }
    account = Fields.parse(first.body, ArchivedAccount::read);
  }

  ArchivedAccount account() {
    return account;
  }

  /** Counts what was read so far. */
  Archive.Contents contents() {
    return new Archive.Contents(
        Instant.ofEpochMilli(account.savedMs()), chats.size(), messages, files);
  }

  void readAll(Visitor visitor, DoubleConsumer progress) throws IOException {
    while (!in.atEnd()) {
      Raw raw = next();
      switch (raw.kind) {
        case ACCOUNT -> throw new Malformed("it has two accounts");
        case MAP -> visitor.map(MapEntry.decode(Bytes.of(raw.body)));
        case PEOPLE ->
            visitor.people(
                Fields.parse(raw.body, json -> Fields.list(json, "people", ArchiveReader::person)));
        case CHAT -> visitor.chat(Fields.parse(raw.body, this::chat));
        case OPS -> {
          List<MemberOp> ops = Fields.parse(raw.body, this::ops);
          if (!ops.isEmpty()) {
            visitor.ops(ops.get(0).chat(), ops);
          }
        }
        case MESSAGES -> {
          Messages some = Fields.parse(raw.body, this::messages);
          visitor.messages(some.chat, some.items);
        }
        case KEYS -> {
          Keys some = Fields.parse(raw.body, this::keys);
          visitor.keys(some.chat, some.items);
        }
        case PIECE -> countPiece(raw.body);
      }
      progress.accept(in.share());
    }
  }

  private Raw next() throws IOException {
    ByteBuffer head = ByteBuffer.wrap(in.read(RecordKind.HEAD_BYTES));
    RecordKind kind = RecordKind.of(head.get());
    int length = head.getInt();
    if (length < 0 || length > MAX_RECORD_BYTES) {
      throw new Malformed("a record is too long");
    }
    return new Raw(kind, in.read(length));
  }

  private static Person person(JsonObject json) {
    Bytes blob = RecordJson.bytes(json, "blob");
    Fields.require(blob.length() <= Limits.BLOB_BYTES, "blob");
    return new Person(Fields.address(json, "address"), blob, Fields.time(json, "ts"));
  }

  private ArchivedChat chat(JsonObject json) {
    if (chats.size() == MAX_CHATS) {
      throw new Malformed("it has too many chats");
    }
    ArchivedChat chat = ArchivedChat.read(json, account);
    chats.put(RecordJson.hash(json, "chat_id"), chat.line());
    return chat;
  }

  private Conversation known(Hash id) {
    Conversation chat = chats.get(id);
    if (chat == null) {
      throw new Malformed("a record comes before its chat");
    }
    return chat;
  }

  private List<MemberOp> ops(JsonObject json) {
    Hash chat = known(RecordJson.hash(json, "chat_id")).chat();
    return Fields.list(
        json,
        "ops",
        op -> RecordJson.readOp(op, chat, Fields.unsigned(op, Fields.address(op, "author"))));
  }

  private Keys keys(JsonObject json) {
    return new Keys(
        known(RecordJson.hash(json, "chat_id")).chat(),
        Fields.list(json, "keys", ArchivedKey::read));
  }

  private Messages messages(JsonObject json) {
    Conversation chat = known(RecordJson.hash(json, "chat_id"));
    List<ArchivedMessage> read =
        Fields.list(json, "messages", one -> ArchivedMessage.read(one, chat, account));
    messages +=
        read.stream().filter(one -> one.message().type() == Content.Type.TEXT.number()).count();
    return new Messages(chat, read);
  }

  private void countPiece(byte[] body) {
    Fields.require(body.length >= 3 * Hash.LENGTH + Integer.BYTES, "piece");
    known(Hash.of(Arrays.copyOf(body, Hash.LENGTH)));
    files += ByteBuffer.wrap(body).getInt(3 * Hash.LENGTH) == LIST_INDEX ? 1 : 0;
  }
}
