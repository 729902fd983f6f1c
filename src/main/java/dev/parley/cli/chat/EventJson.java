package dev.parley.cli.chat;

import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Checkpoint;
import dev.parley.client.LiveEvent.ReadPosition;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.http.JsonTrees;
import dev.parley.protocol.Address;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/// Live events as JSON: the cursor, the type, and the fields that the HTTP API has for it.
final class EventJson {

  private EventJson() {}

  /// Converts an event to JSON; empty if it is not meant to be printed.
  static Optional<JsonObject> of(ChatEvent event, Address self) {
    JsonObject json = new JsonObject().put("cursor", event.cursor());
    return switch (event) {
      case ChatEvent.Received it -> Optional.of(message(json, it.message()));
      case ChatEvent.Decrypted it ->
          Optional.of(json.put("event", "decrypted").mergeIn(ChatJson.message(it.message())));
      case ChatEvent.Changed it -> {
        String type = it.change().content().type().name().toLowerCase(Locale.ROOT);
        yield Optional.of(json.put("event", type).mergeIn(ChatJson.message(it.change())));
      }
      case ChatEvent.Control it -> Optional.of(message(json, it.message()));
      case ChatEvent.NotAllowed _ ->
          Optional.of(rejected(json, "message", "its author may not write here"));
      case ChatEvent.Other it -> Optional.of(other(json, it.event(), self));
      case ChatEvent.KeysArrived _, ChatEvent.Failed _ -> Optional.empty();
    };
  }

  private static JsonObject message(JsonObject json, ChatMessage message) {
    return json.put("event", "message").mergeIn(ChatJson.message(message));
  }

  private static JsonObject other(JsonObject json, LiveEvent event, Address self) {
    return switch (event) {
      case LiveEvent.GroupChange it -> member(json.put("event", "member"), (GroupChangeImpl) it);
      case LiveEvent.NewIdentity it ->
          json.put("event", "identity")
              .mergeIn(JsonTrees.of(ApiJson::writeIdentity, ((NewIdentityImpl) it).identity()));
      case ReadPosition it -> read(json.put("event", "read"), it, self);
      case LiveEvent.Typing it ->
          json.put("event", "typing")
              .put("chat_id", it.chat().chat(self).toHex())
              .put("author", it.author().toString());
      case Resync it -> json.put("event", "resync").put("reason", it.reason());
      case Rejected it -> rejected(json, it.type(), it.reason());
      case Checkpoint _ -> json.put("event", "checkpoint");
      // The command reports an interruption itself, and subscribes to no ephemeral messages.
      case LiveEvent.Ready _, LiveEvent.Interrupted _, LiveEvent.NewMessage _ ->
          json.put("event", "ready");
    };
  }

  private static JsonObject rejected(JsonObject json, String type, String reason) {
    return json.put("event", "rejected").put("type", type).put("reason", reason);
  }

  private static JsonObject member(JsonObject json, GroupChangeImpl change) {
    MemberOp op = change.op();
    return json.put("chat_id", op.chat().toHex())
        .put("op_id", op.key().toHex())
        .mergeIn(JsonTrees.of(SubmittedOpJson::write, op))
        .put("author", op.author().toString())
        .put("hlc", Long.toString(op.hlc()))
        .put("origin", op.signed().origin().toString())
        .put("standing", change.standing() == null ? null : change.standing().toString());
  }

  private static JsonObject read(JsonObject json, ReadPosition read, Address self) {
    json.put("chat_id", read.chat().chat(self).toHex());
    if (read.chat() instanceof Recipient.Peer peer) {
      Address other = read.reader().equals(self) ? peer.address() : self;
      json.put("peer", other.toString());
    }
    return json.put("author", read.reader().toString())
        .put("position", Long.toString(read.position()));
  }
}
