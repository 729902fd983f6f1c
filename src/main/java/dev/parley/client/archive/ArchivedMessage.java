package dev.parley.client.archive;

import dev.parley.base.Utf8;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.RecordJson;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Directive;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import io.vertx.core.json.JsonObject;
import java.util.Objects;

/**
 * A decrypted message in an archive.
 *
 * @param deletedBy null unless it is erased
 */
record ArchivedMessage(Message message, boolean isEncrypted, boolean isShared, Address deletedBy) {

  static ArchivedMessage read(JsonObject json, Conversation chat, ArchivedAccount account) {
    int type = (int) Fields.integer(json.getValue("msg_type"), 255, "msg_type");
    byte[] text = Utf8.encode(json.getString("text", ""), "text");
    Bytes control = RecordJson.control(json);
    Fields.require(text.length <= Limits.TEXT_BYTES, "text");
    Fields.require(control.length() <= Limits.CONTROL_BYTES, "control");
    Address author = Fields.address(json, "author");
    Address deletedBy = json.containsKey("deleted_by") ? Fields.address(json, "deleted_by") : null;
    Fields.require(
        deletedBy == null
            || type == Content.Type.TEXT.number() && text.length == 0 && control.isEmpty(),
        "deleted_by");
    Address to = null;
    if (chat.peer() != null) {
      Address self = account.key().address();
      author = account.present(author);
      Fields.require(author.equals(self) || author.equals(chat.peer()), "author");
      to = author.equals(self) ? chat.peer() : self;
      deletedBy = deletedBy == null ? null : author;
    }
    return new ArchivedMessage(
        Message.stored(
            RecordJson.hash(json, "msg_id"),
            chat.chat(),
            chat.kind(),
            to,
            type,
            text,
            control,
            Directive.until(json.containsKey("until") ? Fields.time(json, "until") : 0),
            Fields.unsigned(json, author)),
        json.getBoolean("encrypted", false),
        json.getBoolean("shared", false),
        deletedBy);
  }

  StoredMessage toStored(long nowMs) {
    Protection protection =
        isEncrypted ? new Protection.Encrypted(isShared) : new Protection.None();
    StoredMessage stored = StoredMessage.of(new ReadMessage(message, message, protection), nowMs);
    return deletedBy == null
        ? stored
        : stored.erase(
            new Posted.Erased(false, deletedBy.equals(message.author()) ? null : deletedBy, 0));
  }

  /**
   * An archive has no {@code erases}, so such a delete becomes an encrypted one, which counts too.
   */
  static JsonObject toJson(StoredMessage stored) {
    Message message = stored.read().message();
    Posted posted = stored.posted();
    JsonObject json =
        new JsonObject()
            .put("msg_id", message.key().toHex())
            .put("author", message.author().toString())
            .put("ts", posted.ts())
            .put("hlc", Long.toString(message.hlc()))
            .put("msg_type", message.type())
            .put("text", message.text())
            .put("control", RecordJson.base64(message.control()))
            .put("encrypted", posted.isEncrypted() || posted.erases());
    if (posted.isShared()) {
      json.put("shared", true);
    }
    if (message.directive().until() != 0) {
      json.put("until", message.directive().until());
    }
    if (posted.erased() != null) {
      json.put(
          "deleted_by",
          Objects.requireNonNullElse(posted.erased().admin(), message.author()).toString());
    }
    return json;
  }
}
