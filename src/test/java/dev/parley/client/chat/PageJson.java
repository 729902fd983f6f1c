package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Actions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/** Puts what a {@link ChatModel} shows into the page's terms, so that one verdict judges both. */
final class PageJson {

  private PageJson() {}

  static JsonObject state(ChatModel model, BackgroundFetch fetch) {
    JsonObject rows = new JsonObject();
    model
        .chats()
        .sorted()
        .forEach(chat -> rows.put(chat.recipient().chat(model.self).toHex(), row(chat)));
    boolean isOut = model.connection() == ChatModel.Connection.NOT_INVITED;
    return JsonObject.of(
        "connection",
        model.connection().name().toLowerCase(Locale.ROOT),
        "nodeUrl",
        model.client().encrypted().plain().requests().nodes().current().toString(),
        "isFetching",
        fetch.isRunning,
        "problems",
        isOut
            ? JsonArray.of(JsonObject.of("code", "not_invited", "removed", true))
            : JsonArray.of(),
        "rows",
        rows);
  }

  /** The list has only the groups in which the user is. */
  static JsonObject row(Chat chat) {
    JsonObject row =
        JsonObject.of(
            "title", chat.title, "unread", chat.unread(), "unreadCapped", chat.isUnreadCapped());
    return chat.recipient() instanceof Recipient.Group ? row.put("role", "member") : row;
  }

  static JsonObject preview(Preview last) {
    if (last == null) {
      return null;
    }
    boolean isText = last.type() == Content.Type.TEXT.number() && !last.text().isEmpty();
    String other = last.type() == Content.Type.TIMER.number() ? "timer" : "deleted";
    return JsonObject.of("content", isText ? text(last.text()) : JsonObject.of("type", other));
  }

  static JsonObject chat(Chat chat) {
    JsonArray messages = new JsonArray();
    for (ChatMessage message : chat.entries()) {
      if (chat.isFirstAfterGap(message)) {
        messages.add(line(message.missing(), message, JsonObject.of("type", "missing")));
      }
      messages.add(message(message));
    }
    List<String> members = chat.members().keySet().stream().map(Address::toString).toList();
    return JsonObject.of(
        "title",
        chat.title,
        "hasTimer",
        !chat.timer().isZero(),
        "members",
        members,
        "pins",
        chat.entries().stream().filter(chat::isPinned).map(one -> one.id().toHex()).toList(),
        "messages",
        messages);
  }

  private static JsonObject line(Hash id, ChatMessage message, JsonObject content) {
    return JsonObject.of(
        "id", id.toHex(),
        "author", JsonObject.of("address", message.author().toString()),
        "own", message.own(),
        "time", message.isPending() ? message.time().toEpochMilli() : Hlc.physicalMs(message.hlc()),
        "content", content);
  }

  private static JsonObject message(ChatMessage message) {
    Actions actions = message.actions();
    return line(message.id(), message, content(message))
        .put("delivery", message.own() ? delivery(message) : null)
        .put("late", message.isLate() ? true : null)
        .put(
            "disappears",
            message.disappearsAt() == null ? null : message.disappearsAt().toEpochMilli())
        .put(
            "reactions",
            message.reactions().counts().stream()
                .map(it -> JsonObject.of("emoji", it.emoji(), "count", it.count()))
                .toList())
        .put("votes", JsonObject.of("own", message.votes().own()))
        .put(
            "voters",
            message.votes().byOption().stream()
                .map(voters -> voters.stream().map(Address::toString).toList())
                .toList())
        .put(
            "offers",
            JsonObject.of(
                "reply",
                !message.isPending(),
                "edit",
                actions.edit(),
                "react",
                actions.react(),
                "delete",
                actions.delete()));
  }

  private static JsonObject delivery(ChatMessage own) {
    String state = own.isPending() ? "waiting" : own.isUndelivered() ? "lost" : "sent";
    return JsonObject.of("state", state, "remark", own.remark());
  }

  private static JsonObject content(ChatMessage message) {
    if (message.deletedBy() != null) {
      return JsonObject.of("type", "deleted");
    } else if (message.content() instanceof Content.Text) {
      Quote quote = message.quote();
      return text(message.text())
          .put("replyTo", quote == null ? null : JsonObject.of("text", quote.text()));
    }
    return JsonObject.of("type", message.content() instanceof Content.Timer ? "timer" : "closed");
  }

  private static JsonObject text(String words) {
    return JsonObject.of("type", "text", "text", words);
  }

  /** The terminal tells of a refused text once. The page keeps it in the chat. */
  static JsonObject refused(Hash chat, Address self, Outgoing message, Throwable failure) {
    return JsonObject.of(
        "chat", chat.toHex(),
        "author", JsonObject.of("address", self.toString()),
        "own", true,
        "content", text(message.text()),
        "delivery",
            JsonObject.of("state", "failed", "problem", JsonObject.of("code", failure.toString())));
  }
}
