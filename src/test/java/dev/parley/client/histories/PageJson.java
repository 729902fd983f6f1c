package dev.parley.client.histories;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.Outbox;
import dev.parley.client.chat.Quote;
import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.conversation.Actions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Converts the library's results to the web client's model, so that one oracle checks both.
final class PageJson {

  private PageJson() {}

  /// The list has only the groups in which the user is.
  static JsonObject row(Conversation chat) {
    JsonObject row =
        JsonObject.of(
            "title",
            chat.title(),
            "unread",
            chat.unread(),
            "unreadCapped",
            chat.unreadCapped(),
            "last",
            preview(chat.last()));
    return chat.recipient() instanceof Recipient.Group ? row.put("role", "member") : row;
  }

  private static JsonObject preview(Preview last) {
    if (last == null) {
      return null;
    }
    boolean isText = last.type() == Content.Type.TEXT.number() && !last.text().isEmpty();
    String other = last.type() == Content.Type.TIMER.number() ? "timer" : "deleted";
    return JsonObject.of(
        "author",
        person(last.author()),
        "content",
        isText ? text(last.text()) : JsonObject.of("type", other));
  }

  /// @param group null for a dialog
  /// @param stored oldest first
  static JsonObject chat(
      Address self, GroupDetails group, List<ChatMessage> stored, List<Outbox.Entry> queued) {
    JsonArray messages = new JsonArray();
    for (ChatMessage message : stored) {
      if (message.missingBefore()) {
        Hash missing = ((Content.Text) message.content()).previous().id();
        messages.add(line(missing, message, JsonObject.of("type", "missing")));
      }
      messages.add(message(message));
    }
    queued.stream()
        .filter(entry -> entry.content() instanceof Content.Text)
        .forEach(entry -> messages.add(unsent(self, entry, JsonObject.of("state", "waiting"))));
    Duration timer =
        Stream.concat(
                stored.stream()
                    .sorted(Comparator.comparing(ChatMessage::time))
                    .map(ChatMessage::content),
                queued.stream().map(Outbox.Entry::content))
            .filter(Content.Timer.class::isInstance)
            .map(change -> ((Content.Timer) change).duration())
            .reduce(group == null ? Duration.ZERO : group.timer(), (_, later) -> later);
    JsonObject json = JsonObject.of("messages", messages, "hasTimer", !timer.isZero());
    if (group == null) {
      return json.put("title", "").put("members", List.of()).put("pins", List.of());
    }
    return json.put("title", group.title())
        .put("members", group.members().keySet().stream().map(Address::toString).toList())
        .put("pins", group.pins().stream().map(Hash::toHex).toList());
  }

  static JsonObject hit(Address self, ChatMessage message) {
    return JsonObject.of(
        "chat", message.chat().chat(self).toHex(),
        "id", message.id().toHex(),
        "time", Hlc.physicalMs(message.hlc()));
  }

  private static JsonObject line(Hash id, ChatMessage message, JsonObject content) {
    return JsonObject.of(
        "id", id.toHex(),
        "author", person(message.author()),
        "own", message.own(),
        "time", Hlc.physicalMs(message.hlc()),
        "content", content);
  }

  private static JsonObject message(ChatMessage message) {
    Actions actions = ChatMessages.actions(message);
    return line(message.id(), message, content(message))
        .put("delivery", message.own() ? delivery(message) : null)
        .put("encrypted", message.isEncrypted())
        .put("edited", message.editedAt() == null ? null : message.editedAt().toEpochMilli())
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
                true,
                "edit",
                actions.edit(),
                "react",
                actions.react(),
                "delete",
                actions.delete()));
  }

  private static JsonObject delivery(ChatMessage own) {
    String state = own.isUndelivered() ? "lost" : "sent";
    return JsonObject.of("state", state, "remark", ChatMessages.remark(own));
  }

  private static JsonObject content(ChatMessage message) {
    if (message.deletedBy() != null) {
      boolean isByAuthor = message.deletedBy().equals(message.author());
      return JsonObject.of(
          "type", "deleted", "admin", isByAuthor ? null : person(message.deletedBy()));
    } else if (message.content() instanceof Content.Text content) {
      return text(message.text())
          .put("replyTo", message.quote() == null ? null : quote(message.quote()))
          .put("mentions", content.markup().mentions().stream().map(PageJson::mention).toList());
    }
    return JsonObject.of("type", message.content() instanceof Content.Timer ? "timer" : "closed");
  }

  private static JsonObject quote(Quote quote) {
    return JsonObject.of(
        "text", quote.text(), "author", quote.isKnown() ? person(quote.author()) : null);
  }

  private static JsonObject mention(Mention mention) {
    JsonObject person = mention.user().equals(Mention.ALL) ? null : person(mention.user());
    return JsonObject.of("start", mention.start(), "end", mention.end(), "person", person);
  }

  private static JsonObject person(Address address) {
    return JsonObject.of("address", address.toString());
  }

  private static JsonObject text(String words) {
    return JsonObject.of("type", "text", "text", words);
  }

  /// The outbox reports a rejected text once, whereas the web client keeps it in the chat.
  static JsonObject rejected(Address self, Outbox.Entry entry, Throwable cause) {
    JsonObject delivery =
        JsonObject.of("state", "failed", "problem", JsonObject.of("code", cause.toString()));
    return unsent(self, entry, delivery).put("chat", entry.chat().chat(self).toHex());
  }

  private static JsonObject unsent(Address self, Outbox.Entry entry, JsonObject delivery) {
    return new JsonObject()
        .put("id", entry.id().toHex())
        .put("author", person(self))
        .put("own", true)
        .put("content", text(entry.content().text()))
        .put("offers", new JsonObject())
        .put("delivery", delivery);
  }
}
