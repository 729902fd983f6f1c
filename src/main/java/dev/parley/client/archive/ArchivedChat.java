package dev.parley.client.archive;

import dev.parley.base.Malformed;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.RecordJson;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Ids;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.stream.Stream;

/**
 * The record of a chat.
 *
 * @param line a dialog of a former key has the id of the present key's here, as after a lock-out
 */
record ArchivedChat(Conversation line) {

  private static final int MAX_READERS = 256;

  static ArchivedChat read(JsonObject json, ArchivedAccount account) {
    Hash id = RecordJson.hash(json, "chat_id");
    ChatKind kind = RecordJson.kind(json);
    Fields.require(
        kind != ChatKind.NETWORK && json.containsKey("peer") == (kind == ChatKind.DM), "kind");
    Address self = account.key().address();
    Address named = kind == ChatKind.DM ? Fields.address(json, "peer") : null;
    if (named != null
        && Stream.concat(Stream.of(self), account.former().stream())
            .noneMatch(own -> Ids.dmChat(own, named).equals(id))) {
      throw new Malformed("it has a dialog of other people");
    }
    Address peer = named == null ? null : account.present(named);
    long position = json.containsKey("read_position") ? Fields.stamp(json, "read_position") : 0;
    return new ArchivedChat(
        new Conversation(
            peer == null ? id : Ids.dmChat(self, peer),
            kind,
            peer,
            "",
            json.getBoolean("accepted", false),
            0,
            null,
            0,
            false,
            position,
            readOf(peer, json)));
  }

  private static ReadPosition readOf(Address user, JsonObject json) {
    return Fields.items(json, "reads", MAX_READERS)
        .map(JsonObject.class::cast)
        .filter(one -> Fields.address(one, "user").equals(user))
        .map(one -> new ReadPosition(Fields.stamp(one, "position"), Fields.time(one, "ts")))
        .findFirst()
        .orElse(null);
  }

  JsonObject toJson() {
    JsonObject json = JsonObject.of("chat_id", line.chat().toHex(), "kind", line.kind().toString());
    JsonArray reads = new JsonArray();
    if (line.peer() != null) {
      json.put("peer", line.peer().toString());
      ReadPosition read = line.peerRead();
      if (read != null) {
        reads.add(
            new JsonObject()
                .put("user", line.peer().toString())
                .put("position", Long.toString(read.position()))
                .put("ts", Math.min(read.ts(), Hlc.MAX_PHYSICAL_MS)));
      }
    }
    return json.put("accepted", line.accepted())
        .put("read_position", Long.toString(line.readPosition()))
        .put("reads", reads);
  }
}
