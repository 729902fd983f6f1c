package dev.parley.cli.bot;

import dev.parley.client.Recipient;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The token of the API, and the bot's groups with their webhooks. Nothing is cached, so a secret
/// that another process replaces stops working at once. The methods block.
final class Secrets {

  /// Limits the groups that get a webhook, since any member can add the bot to groups.
  static final int MAX_GROUPS = 1_000;

  private static final int SECRET_BYTES = 16;

  /// A group that the bot is or was in. Its webhook works again if the bot comes back.
  ///
  /// @param title not escaped
  record Group(Hash chat, String title, String hook, boolean isMember) {

    Recipient recipient() {
      return new Recipient.Group(chat);
    }
  }

  private final Document token;
  private final Document groups;
  private final Document chosen;
  private final Document outgoingWebhook;
  private final long botNumber;

  Secrets(Document root, long botNumber) {
    this.token = root.child("token");
    this.groups = root.child("groups");
    this.chosen = root.child("chosen");
    this.outgoingWebhook = root.child("outgoing webhook");
    this.botNumber = botNumber;
    root.atomically(() -> {
      if (token().isEmpty()) {
        replaceToken();
      }
    });
  }

  String token() {
    return token.text();
  }

  /// Generates a new API token. Telegram libraries expect the bot's number before the colon. It
  /// also deletes the outgoing webhook, by which a thief of the old token could go on reading.
  void replaceToken() {
    token.atomically(() -> {
      token.set(botNumber + ":" + newSecret());
      outgoingWebhook.delete();
    });
  }

  /// Returns the settings of the [OutgoingWebhook]; empty if there is none.
  JsonObject outgoingWebhook() {
    return outgoingWebhook.json();
  }

  /// Stores those settings, unless the token of the call that sets them was replaced meanwhile.
  void setOutgoingWebhook(JsonObject settings, String callersToken) {
    token.atomically(() -> {
      if (isToken(callersToken)) {
        outgoingWebhook.set(settings);
      }
    });
  }

  boolean isToken(String given) {
    return areEqual(token(), given);
  }

  /// Returns the bot's current groups, in the order in which it joined them.
  List<Group> joined() {
    return all().values().stream().filter(Group::isMember).toList();
  }

  Optional<Group> group(Hash chat) {
    return Optional.ofNullable(all().get(chat));
  }

  Optional<Group> withHook(String given) {
    return all().values().stream().filter(group -> areEqual(group.hook, given)).findAny();
  }

  void replaceHook(Hash chat) {
    change(all ->
        all.computeIfPresent(
            chat, (id, old) -> new Group(id, old.title, newSecret(), old.isMember)));
  }

  /// Records that the bot's operator has explicitly chosen a chat, by a link or an option.
  void noteChosen(Recipient chat) {
    chosen.child(chat).set(true);
  }

  boolean isChosen(Recipient chat) {
    return !chosen.child(chat).text().isEmpty();
  }

  /// Records that the bot is a member of a group, and the group's current title.
  void noteMember(Hash chat, String title) {
    change(all -> {
      if (all.size() >= MAX_GROUPS) {
        all.values().removeIf(group -> !group.isMember && !group.chat.equals(chat));
      }
      Group old = all.get(chat);
      if (old != null || all.size() < MAX_GROUPS) {
        all.put(chat, new Group(chat, title, old == null ? newSecret() : old.hook, true));
      }
    });
  }

  void noteRemoved(Hash chat) {
    change(
        all -> all.computeIfPresent(chat, (id, old) -> new Group(id, old.title, old.hook, false)));
  }

  private Map<Hash, Group> all() {
    Map<Hash, Group> all = new LinkedHashMap<>();
    for (Map.Entry<String, Object> stored : groups.json()) {
      Hash chat = Hash.parse(stored.getKey());
      JsonObject json = (JsonObject) stored.getValue();
      all.put(
          chat,
          new Group(
              chat, json.getString("title"), json.getString("hook"), json.getBoolean("member")));
    }
    return all;
  }

  private void change(Consumer<Map<Hash, Group>> change) {
    groups.atomically(() -> {
      Map<Hash, Group> all = all();
      change.accept(all);
      JsonObject json = new JsonObject();
      all.forEach((chat, it) ->
          json.put(
              chat.toHex(),
              JsonObject.of("title", it.title, "hook", it.hook, "member", it.isMember)));
      groups.set(json);
    });
  }

  private static String newSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    SharedRandom.INSTANCE.nextBytes(secret);
    return Bytes.of(secret).toHex();
  }

  private static boolean areEqual(String secret, String given) {
    return MessageDigest.isEqual(
        secret.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
  }
}
