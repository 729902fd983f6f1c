package dev.parley.cli.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Receipt;
import dev.parley.client.SkippedMessages;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.Quote;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Votes;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.Results.ReceiptImpl;
import dev.parley.client.network.GroupListing;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.json.ApiJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// JSON output of the chat commands, with the same names and formats as the HTTP API.
final class ChatJson {

  private ChatJson() {}

  /// The rejected messages of a page, then the others, the oldest first.
  static List<JsonObject> page(ChatPage page, List<Hash> pins, SkippedMessages skipped) {
    List<JsonObject> lines = new ArrayList<>();
    for (ChatMessage one : page.all()) {
      skipped
          .attempt(ChatMessages.read(one).message().chat(), one.id(), () -> message(one))
          .ifPresent(json -> lines.add(putFlag(json, "pinned", one.isPinnedBy(pins))));
    }
    page.rejected().forEach(rejected -> lines.add(rejected(rejected)));
    return lines.reversed();
  }

  /// A message with its decrypted content, and how it was encrypted.
  static JsonObject message(ChatMessage message) {
    JsonObject json = JsonTrees.of(ApiJson::writeMessage, ChatMessages.read(message).message());
    // Reports a repeat under the id and the HLC timestamp of its first attempt.
    json.put("msg_id", message.id().toHex()).put("hlc", Long.toString(message.hlc()));
    return EncryptionFormat.put(putContent(json, message), ChatMessages.protection(message));
  }

  /// Adds the decoded content, so that scripts need not parse the control field.
  private static JsonObject putContent(JsonObject json, ChatMessage message) {
    Content content = message.content();
    return switch (content.type()) {
      case TEXT -> putChanges(putText(json, (Content.Text) content, message.quote()), message);
      case REACTION -> putTargets(json, content).put("emoji", content.text());
      case VOTE ->
          putTargets(json, content)
              .put("options", array(((Content.Vote) content).options(), index -> index + 1));
      case EDIT -> putMarkup(putTargets(json, content), ((Content.Edit) content).markup());
      case DELETE, RESTORE, RESPONSE -> putTargets(json, content);
      case TIMER -> json.put("seconds", ((Content.Timer) content).duration().toSeconds());
      case MOVED, UNKNOWN, UNREADABLE -> json;
    };
  }

  private static JsonObject putText(JsonObject json, Content.Text text, @Nullable Quote quote) {
    json.put("text", text.text());
    if (!text.files().isEmpty()) {
      json.put("files", array(text.files(), ChatJson::file));
    }
    if (quote != null) {
      json.put("reply_to", quote(quote));
    }
    return putMarkup(putFlag(json, "forwarded", text.forwarded()), text.markup());
  }

  private static JsonObject putMarkup(JsonObject json, Markup markup) {
    if (!markup.mentions().isEmpty()) {
      json.put(
          "mentions",
          array(markup.mentions(), mention -> mention.isAll() ? "all" : mention.user().toString()));
    }
    return putFlag(json, "markdown", markup.markdown());
  }

  private static JsonObject putChanges(JsonObject json, ChatMessage message) {
    if (message.editedAt() != null) {
      json.put("edited_ts", message.editedAt().toEpochMilli());
    }
    if (message.deletedBy() != null) {
      json.put("deleted_by", message.deletedBy().toString());
    }
    if (message.disappearsAt() != null) {
      json.put("disappears_ts", message.disappearsAt().toEpochMilli());
    }
    if (!message.reactions().counts().isEmpty()) {
      json.put(
          "reactions",
          array(
              message.reactions().counts(),
              one -> JsonObject.of("emoji", one.emoji(), "count", one.count(), "own", one.own())));
    }
    if (message.poll() != null) {
      json.put("poll", poll(message.poll(), message.votes()));
    }
    putFlag(json, "mentions_you", message.mentionsUser());
    return putFlag(json, "missing_before", message.missingBefore());
  }

  private static JsonObject poll(Poll poll, Votes votes) {
    JsonArray options = new JsonArray();
    for (int i = 0; i < poll.options().size(); i++) {
      JsonArray voters = array(votes.byOption().get(i), Address::toString);
      options.add(
          JsonObject.of(
              "text", poll.options().get(i), "voters", voters, "own", votes.own().contains(i)));
    }
    return JsonObject.of(
        "question", poll.question(), "several", poll.several(), "options", options);
  }

  private static JsonObject putTargets(JsonObject json, Content change) {
    return json.put("targets", array(change.targets(), Hash::toHex));
  }

  private static JsonObject putFlag(JsonObject json, String name, boolean isSet) {
    return isSet ? json.put(name, true) : json;
  }

  private static <T> JsonArray array(List<T> items, Function<T, Object> value) {
    return new JsonArray(items.stream().map(value).toList());
  }

  private static JsonObject quote(Quote quote) {
    JsonObject json = new JsonObject().put("msg_id", quote.id().toHex());
    return quote.isKnown()
        ? json.put("author", requireNonNull(quote.author()).toString()).put("text", quote.text())
        : json;
  }

  private static JsonObject file(Attachment file) {
    JsonObject json = new JsonObject().put("name", file.name()).put("size", file.size());
    if (file.width() > 0) {
      json.put("width", file.width()).put("height", file.height());
    }
    if (file.milliseconds() > 0) {
      json.put("milliseconds", file.milliseconds());
    }
    if (file.thumbnail() != null) {
      json.put("thumbnail_id", file.thumbnail().id().toHex());
    }
    return json.put("file_id", file.id().toHex());
  }

  private static JsonObject rejected(Rejected rejected) {
    return new JsonObject().put("rejected", rejected.id()).put("reason", rejected.reason());
  }

  static JsonObject receipt(Receipt receipt) {
    JsonObject json = new JsonObject().put("id", receipt.key().toHex());
    if (receipt instanceof ReceiptImpl impl && impl.chatIfAny() != null) {
      json.put("chat_id", receipt.chat().toHex());
    }
    json.put("ts", receipt.ts());
    if (receipt.hlc() != 0) {
      json.put("hlc", Long.toString(receipt.hlc()));
    }
    return json.put("status", receipt.status());
  }

  static JsonObject conversation(Conversation conversation) {
    JsonObject json = new JsonObject().put("chat_id", conversation.chat().toHex());
    json.put("kind", conversation.kind().toString());
    if (conversation.peer() == null) {
      json.put("title", conversation.title());
    } else {
      json.put("peer", conversation.peer().toString());
    }
    json.put("accepted", conversation.accepted());
    if (conversation.lastHlc() != 0) {
      json.put("last_hlc", Long.toString(conversation.lastHlc()));
    }
    if (conversation.last() != null) {
      json.put("last", preview(conversation.last()));
    }
    json.put("unread", conversation.unread());
    json.put("unread_capped", conversation.unreadCapped());
    json.put("read_position", Long.toString(conversation.readPosition()));
    return putRead(json, "peer_read", conversation.peerRead());
  }

  private static JsonObject putRead(JsonObject json, String name, @Nullable ReadPosition read) {
    return read == null
        ? json
        : json.put(
            name,
            new JsonObject().put("position", Long.toString(read.position())).put("ts", read.ts()));
  }

  private static JsonObject preview(Preview last) {
    JsonObject json = new JsonObject().put("msg_id", last.id().toHex());
    json.put("author", last.author().toString()).put("ts", last.ts());
    json.put("hlc", Long.toString(last.hlc())).put("msg_type", last.type());
    json.put("text", last.text());
    if (!last.control().isEmpty()) {
      json.put("control", Base64.getEncoder().encodeToString(last.control().view()));
    }
    return json;
  }

  static JsonObject listed(GroupListing group) {
    return new JsonObject()
        .put("chat_id", group.chat().toHex())
        .put("kind", group.kind().toString())
        .put("title", group.title())
        .put("members", group.members())
        .put("admins", group.admins())
        .put("everyone", group.forEveryone())
        .put("state", group.state().toString());
  }

  static JsonObject member(Member member) {
    JsonObject json = new JsonObject().put("address", member.address().toString());
    json.put("role", member.role().toString());
    if (member.rank() > 0) {
      json.put("rank", member.rank());
    }
    json.put("added_by", member.addedBy().toString());
    if (member.inviter() != null) {
      json.put("inviter", member.inviter().toString());
    }
    json.put("since", Long.toString(member.since()));
    return putRead(json, "read", member.read());
  }
}
