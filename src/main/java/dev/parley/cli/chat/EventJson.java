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

/** Live events as JSON: the cursor, the type, and the fields that the HTTP API has for it. */
final class EventJson {

  private EventJson() {}

  /** Converts an event to JSON; empty if it is not meant to be printed. */
  static Optional<JsonObject> of(ChatEvent event, Address self) {
    JsonObject json = new JsonObject().put("cursor", event.cursor());
    if (event instanceof ChatEvent.Received it) {
      return Optional.of(message(json, it.message()));
    } else if (event instanceof ChatEvent.Decrypted it) {
      return Optional.of(json.put("event", "decrypted").mergeIn(ChatJson.message(it.message())));
    } else if (event instanceof ChatEvent.Changed it) {
      String type = it.change().content().type().name().toLowerCase(Locale.ROOT);
      return Optional.of(json.put("event", type).mergeIn(ChatJson.message(it.change())));
    } else if (event instanceof ChatEvent.Control it) {
      return Optional.of(message(json, it.message()));
    } else if (event instanceof ChatEvent.NotAllowed) {
      return Optional.of(rejected(json, "message", "its author may not write here"));
    } else if (event instanceof ChatEvent.Other it) {
      return Optional.of(other(json, it.event(), self));
    }
    return Optional.empty();
  }

  private static JsonObject message(JsonObject json, ChatMessage message) {
    return json.put("event", "message").mergeIn(ChatJson.message(message));
  }

  private static JsonObject other(JsonObject json, LiveEvent event, Address self) {
    if (event instanceof GroupChangeImpl it) {
      return member(json.put("event", "member"), it);
    } else if (event instanceof NewIdentityImpl it) {
      return json.put("event", "identity")
          .mergeIn(JsonTrees.of(ApiJson::writeIdentity, it.identity()));
    } else if (event instanceof ReadPosition it) {
      return read(json.put("event", "read"), it, self);
    } else if (event instanceof LiveEvent.Typing it) {
      return json.put("event", "typing")
          .put("chat_id", it.chat().chat(self).toHex())
          .put("author", it.author().toString());
    } else if (event instanceof Resync it) {
      return json.put("event", "resync").put("reason", it.reason());
    } else if (event instanceof Rejected it) {
      return rejected(json, it.type(), it.reason());
    }
    return json.put("event", event instanceof Checkpoint ? "checkpoint" : "ready");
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
