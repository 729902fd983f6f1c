package dev.parley.node.store.rows;

import dev.parley.node.bus.MessageRange;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// The key layout of messages: `prefix[33] hlc[8] msg_id[32]`, where the prefix is a kind and the
/// chat id. The message id is in the key, because rehashing would take much of the CPU time of a
/// page. Dialogs and groups have separate prefixes, because anyone can sign a message to a "group"
/// with the id of somebody else's dialog. Addressed messages have their own prefixes, which lists
/// and inboxes never read.
public final class MessageKeys {

  /// The length of a prefix: kind and chat id.
  public static final int PREFIX_LENGTH = 1 + Hash.LENGTH;

  private static final int ID = PREFIX_LENGTH + Keys.HLC;

  public static final int LENGTH = ID + Hash.LENGTH;

  private static final byte DIALOG = 0;
  private static final byte GROUP = 1;
  private static final byte ADDRESSED_IN_DIALOG = 2;
  private static final byte ADDRESSED_IN_GROUP = 3;

  private MessageKeys() {}

  public static byte[] dialog(Hash chat) {
    return keyPrefix(DIALOG, chat);
  }

  /// The prefix of a group's or channel's messages.
  public static byte[] group(Hash chat) {
    return keyPrefix(GROUP, chat);
  }

  /// The prefix of a chat's messages that have `to`.
  public static byte[] addressed(Hash chat, boolean inDialog) {
    return keyPrefix(inDialog ? ADDRESSED_IN_DIALOG : ADDRESSED_IN_GROUP, chat);
  }

  /// All prefixes in which messages with this chat id can be.
  public static List<byte[]> keyPrefixes(Hash chat) {
    return List.of(dialog(chat), group(chat), addressed(chat, true), addressed(chat, false));
  }

  public static byte[] keyPrefix(Message message) {
    boolean inDialog = message.kind() == ChatKind.DM;
    if (message.directive().isAddressed()) {
      return addressed(message.chat(), inDialog);
    }
    return inDialog ? dialog(message.chat()) : group(message.chat());
  }

  /// Returns a message's locator for the index by id: its key prefix, plus a flag byte if it has a
  /// directive. Most messages can thus be deleted without being read.
  public static byte[] indexed(Message message) {
    return Arrays.copyOf(
        keyPrefix(message), message.directive().isNone() ? PREFIX_LENGTH : PREFIX_LENGTH + 1);
  }

  public static boolean hasDirective(IndexEntry seen) {
    return seen.keyPrefix().length > PREFIX_LENGTH;
  }

  /// Whether this is the prefix of the messages that a dialog lists.
  public static boolean isDialog(byte[] keyOrPrefix) {
    return keyOrPrefix[0] == DIALOG;
  }

  static boolean isInGroup(byte[] keyOrPrefix) {
    return keyOrPrefix[0] == GROUP || keyOrPrefix[0] == ADDRESSED_IN_GROUP;
  }

  public static boolean isAddressed(byte[] keyOrPrefix) {
    return keyOrPrefix[0] == ADDRESSED_IN_DIALOG || keyOrPrefix[0] == ADDRESSED_IN_GROUP;
  }

  private static byte[] keyPrefix(byte kind, Hash chat) {
    return ByteBuffer.allocate(PREFIX_LENGTH).put(kind).put(chat.view()).array();
  }

  public static byte[] message(byte[] keyPrefix, long hlc, Hash id) {
    return ByteBuffer.allocate(keyPrefix.length + Keys.HLC + Hash.LENGTH)
        .put(keyPrefix)
        .putLong(hlc)
        .put(id.view())
        .array();
  }

  /// A bound before all messages with the timestamp `hlc`.
  public static byte[] at(byte[] keyPrefix, long hlc) {
    return ByteBuffer.allocate(keyPrefix.length + Keys.HLC).put(keyPrefix).putLong(hlc).array();
  }

  /// A bound after all messages.
  public static byte[] end(byte[] keyPrefix) {
    return at(keyPrefix, -1L);
  }

  public static byte[] keyPrefixOf(byte[] key) {
    return Keys.slice(key, 0, PREFIX_LENGTH);
  }

  public static Hash chatOf(byte[] keyOrPrefix) {
    return Keys.hash(keyOrPrefix, 1);
  }

  public static long hlcOf(byte[] key) {
    return Keys.longAt(key, PREFIX_LENGTH);
  }

  public static Hash idOf(byte[] key) {
    return Keys.hash(key, ID);
  }

  /// The part of a key that clients get as a cursor: the HLC timestamp and the start of the id.
  public static Bytes cursorOf(byte[] key) {
    return Bytes.of(
        Keys.slice(key, key.length - Keys.HLC - Hash.LENGTH, MessageRange.CURSOR_LENGTH));
  }

  /// The key of a known message.
  public static byte[] of(Hash id, IndexEntry seen) {
    return message(keyPrefixOf(seen.keyPrefix()), seen.hlc(), id);
  }
}
