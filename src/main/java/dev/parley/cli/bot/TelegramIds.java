package dev.parley.cli.bot;

import dev.parley.base.Hmac;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Maps users, groups and messages to the numeric ids of Telegram's API. The methods block.
///
/// Bot programs authorize users by number, so the number is derived with the bot's private key.
/// Nobody can brute-force an address with a given number, and numbers survive a loss of the
/// storage.
final class TelegramIds {

  /// How many message numbers are remembered. Older messages cannot be replied to, edited or
  /// deleted.
  static final int MAX_MESSAGES = 100_000;

  /// How many callback data are remembered for one message, whose keyboard may change without end.
  private static final int MAX_OFFERED = 500;

  private static final byte[] LABEL = "parley bot chat number".getBytes(StandardCharsets.US_ASCII);

  /// The width of chat numbers, which must fit into JavaScript's 53-bit safe integers.
  private static final int CHAT_BITS = 48;

  /// The message to which a number refers.
  ///
  /// @param id unknown while the message is still queued
  record Target(Recipient chat, @Nullable Hash id, boolean isOwn) {}

  private final byte[] secret;
  private final Document chats;
  private final Document last;
  private final Document byNumber;
  private final Document byId;
  private final Document offered;

  TelegramIds(Document root, SigningKey key) {
    this.secret = Hmac.sha256(key.privateKey(), LABEL);
    this.chats = root.child("chat");
    this.last = root.child("last message");
    this.byNumber = root.child("message");
    this.byId = root.child("message number");
    this.offered = root.child("offered");
  }

  /// Returns a chat's number: negative for a group, and the other user's number for a dialog.
  long of(Recipient chat) {
    byte[] digest = Hmac.sha256(secret, chat.toString().getBytes(StandardCharsets.US_ASCII));
    long positive = 1 + (ByteBuffer.wrap(digest).getLong() >>> Long.SIZE - CHAT_BITS);
    long number = chat instanceof Recipient.Group ? -positive : positive;
    chats.child(number).set(chat);
    return number;
  }

  long of(Address user) {
    return of(new Recipient.Peer(user));
  }

  /// Resolves a chat number; empty unless the gateway has issued it.
  Optional<Recipient> chat(long number) {
    return Optional.of(chats.child(number).text())
        .filter(it -> !it.isEmpty())
        .map(Recipient::parse);
  }

  /// Returns a message's number, assigning the next one if it has none.
  int of(ChatMessage message) {
    return last.storage()
        .write(() -> {
          int known = byId.child(message.id()).number();
          return known != 0 ? known : next(new Target(message.chat(), message.id(), message.own()));
        });
  }

  /// Allocates a message number, and evicts the oldest. Call it in a transaction.
  int next(Target target) {
    int number = last.number() + 1;
    last.set(number);
    put(number, target);
    message(number - MAX_MESSAGES).map(Target::id).ifPresent(id -> byId.child(id).delete());
    byNumber.child(number - MAX_MESSAGES).delete();
    offered.child(number - MAX_MESSAGES).delete();
    return number;
  }

  void put(int number, Target target) {
    JsonObject json = JsonObject.of("chat", target.chat.toString(), "own", target.isOwn);
    if (target.id != null) {
      json.put("id", target.id.toHex());
    }
    last.atomically(() -> {
      byNumber.child(number).set(json);
      if (target.id != null) {
        byId.child(target.id).set(number);
      }
    });
  }

  /// Records the callback data that the bot offers in a message. Call it in a transaction.
  void noteOffered(int number, List<String> data) {
    if (data.isEmpty()) {
      return;
    }
    List<String> all = new ArrayList<>(List.of(offered.child(number).text().split(" ")));
    List<String> added = data.stream().map(this::digestOf).distinct().toList();
    all.removeAll(added);
    all.addAll(added);
    offered
        .child(number)
        .set(String.join(" ", all.subList(Math.max(0, all.size() - MAX_OFFERED), all.size())));
  }

  boolean wasOffered(int number, String data) {
    return List.of(offered.child(number).text().split(" ")).contains(digestOf(data));
  }

  /// Only digests are stored, since the gateway keeps no copy of deleted or expired content.
  private String digestOf(String data) {
    byte[] digest = Hmac.sha256(secret, ("offered " + data).getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(ByteBuffer.wrap(digest).getLong());
  }

  Optional<Target> message(long number) {
    JsonObject json = byNumber.child(number).json();
    if (json.isEmpty()) {
      return Optional.empty();
    }
    Hash id = json.containsKey("id") ? Hash.parse(json.getString("id")) : null;
    return Optional.of(
        new Target(Recipient.parse(json.getString("chat")), id, json.getBoolean("own")));
  }
}
