package dev.parley.node.push;

import dev.parley.node.bus.Notification;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.codec.JsonReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;

/// The chats and people from which a user wants no notifications. An entry has the first eight
/// bytes of a chat id or an address, and the time at which it ends. Immutable.
final class Mutes {

  /// The limit on muted chats, and separately on blocked users.
  static final int MAX = 500;

  static final Mutes NONE = new Mutes(new byte[0]);

  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  private final ByteBuffer entries;

  private Mutes(byte[] entries) {
    this.entries = ByteBuffer.wrap(entries);
  }

  /// Reads the body of a request.
  static Mutes fromJson(byte[] body) {
    ByteBuffer entries = ByteBuffer.allocate(2 * MAX * ENTRY_BYTES);
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String name = in.nextField(); name != null; name = in.nextField()) {
        switch (name) {
          case "muted" -> in.objects(MAX, () -> readChat(in, entries));
          case "blocked" ->
              in.strings(MAX, Address::parse)
                  .forEach(user -> entries.putLong(prefix(user)).putLong(Hlc.MAX_PHYSICAL_MS));
          default -> throw in.unknown();
        }
      }
    }
    return new Mutes(Arrays.copyOf(entries.array(), entries.position()));
  }

  private static void readChat(JsonReader in, ByteBuffer entries) {
    Hash chat = null;
    long untilMs = Hlc.MAX_PHYSICAL_MS;
    for (String name = in.nextField(); name != null; name = in.nextField()) {
      switch (name) {
        case "chat_id" -> chat = in.parsed(Hash::parse);
        case "until_ts" -> untilMs = in.number(0, Hlc.MAX_PHYSICAL_MS);
        default -> throw in.unknown();
      }
    }
    entries.putLong(prefix(in.required(chat, "chat_id"))).putLong(untilMs);
  }

  /// Reads what [#encode] wrote, or throws [IllegalArgumentException].
  static Mutes decode(String text) {
    return new Mutes(Base64.getDecoder().decode(text));
  }

  String encode() {
    return Base64.getEncoder().encodeToString(entries.array());
  }

  int size() {
    return entries.capacity() / ENTRY_BYTES;
  }

  boolean silences(Notification notification, long nowMs) {
    return (notification.cause() != Notification.Cause.MENTION && has(notification.chat(), nowMs))
        || has(notification.author(), nowMs);
  }

  boolean has(Bytes chatOrUser, long nowMs) {
    long wanted = prefix(chatOrUser);
    for (int at = 0; at < size() * ENTRY_BYTES; at += ENTRY_BYTES) {
      if (entries.getLong(at) == wanted && entries.getLong(at + Long.BYTES) > nowMs) {
        return true;
      }
    }
    return false;
  }

  private static long prefix(Bytes id) {
    return ByteBuffer.wrap(id.view()).getLong();
  }
}
