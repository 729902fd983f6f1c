package dev.parley.client.chat;

import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The parts of a {@link ChatExport} as JSON. */
final class ExportJson {

  private final Names names;
  private final Set<Address> named = new LinkedHashSet<>();

  ExportJson(Names names) {
    this.names = names;
  }

  String head(Hash chat, ChatFacts facts, String title, long nowMs) {
    JsonObject json = new JsonObject().put("chat_id", chat.toHex());
    json.put("exported_by", name(facts.self())).put("exported_ts", nowMs);
    if (facts.peer() != null) {
      json.put("kind", ChatKind.DM.toString()).put("peer", name(facts.peer()));
    } else {
      ChatKind kind = facts.group() == null ? ChatKind.GROUP : facts.group().group().kind();
      json.put("kind", kind.toString()).put("title", title);
    }
    String text = json.encode();
    return text.substring(0, text.length() - 1) + ",\"messages\":[";
  }

  String message(ChatMessage line) {
    Posted message = line.posted();
    MessageView view = line.view();
    JsonObject json =
        new JsonObject()
            .put("msg_id", message.id().toHex())
            .put("author", name(message.author()))
            .put("ts", message.ts())
            .put("encrypted", message.isEncrypted());
    if (line.deletedBy() != null) {
      return json.put("deleted_by", name(line.deletedBy())).encode();
    }
    Content.Text text = (Content.Text) line.content();
    json.put("text", text.text());
    if (text.markup().markdown()) {
      json.put("markdown", true);
    }
    if (text.replyTo() != null) {
      json.put("reply_to", text.replyTo().toHex());
    }
    if (text.forwarded()) {
      json.put("forwarded", true);
    }
    if (view.editedAt() != 0) {
      json.put("edited_ts", view.editedAt());
    }
    putList(
        json, "mentions", text.markup().mentions(), one -> one.isAll() ? "all" : name(one.user()));
    putList(
        json,
        "files",
        text.files(),
        file -> JsonObject.of("name", file.name(), "size", file.size()));
    putList(
        json,
        "reactions",
        view.reactions().reactors(),
        one -> JsonObject.of("emoji", one.emoji(), "user", name(one.user())));
    return json.encode();
  }

  private static <T> void putList(
      JsonObject json, String field, List<T> items, Function<T, Object> value) {
    if (!items.isEmpty()) {
      json.put(field, new JsonArray(items.stream().map(value).toList()));
    }
  }

  String end() {
    return "],\"people\":"
        + new JsonArray(named.stream().map(this::person).toList()).encode()
        + "}\n";
  }

  private JsonObject person(Address user) {
    JsonObject json = JsonObject.of("address", user.toString(), "name", names.chosen(user));
    return names.tail(user) == null ? json : json.put("tag", names.tail(user));
  }

  /** Notes a user for the list of people. */
  private String name(Address user) {
    named.add(user);
    return user.toString();
  }
}
