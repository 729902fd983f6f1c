package dev.parley.store.rows;

import dev.parley.bus.MessageRange;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.nio.ByteBuffer;

/**
 * Keys of messages: {@code place[33] hlc[8] msg_id[32]}. The id is in the key, because computing it
 * by hashing would take much of the CPU time of a page of messages. Dialogs and groups have
 * separate places, because anyone can sign a message to a "group" with the id of somebody else's
 * dialog.
 */
public final class MessageKeys {

  /** The length of a place: kind and chat id. */
  public static final int PLACE = 1 + Hash.LENGTH;

  private static final int ID = PLACE + Keys.HLC;

  public static final int LENGTH = ID + Hash.LENGTH;

  private static final byte DIALOG = 0;
  private static final byte GROUP = 1;

  private MessageKeys() {}

  public static byte[] dialog(Hash chat) {
    return place(DIALOG, chat);
  }

  /** The place of a group's or channel's messages. */
  public static byte[] group(Hash chat) {
    return place(GROUP, chat);
  }

  public static byte[] place(Message message) {
    return message.kind() == ChatKind.DM ? dialog(message.chat()) : group(message.chat());
  }

  public static boolean isDialog(byte[] keyOrPlace) {
    return keyOrPlace[0] == DIALOG;
  }

  private static byte[] place(byte kind, Hash chat) {
    return ByteBuffer.allocate(PLACE).put(kind).put(chat.view()).array();
  }

  public static byte[] message(byte[] place, long hlc, Hash id) {
    return ByteBuffer.allocate(LENGTH).put(place).putLong(hlc).put(id.view()).array();
  }

  /** A bound before all messages with the timestamp {@code hlc}. */
  public static byte[] at(byte[] place, long hlc) {
    return ByteBuffer.allocate(PLACE + Keys.HLC).put(place).putLong(hlc).array();
  }

  /** A bound after all messages. */
  public static byte[] end(byte[] place) {
    return at(place, -1L);
  }

  public static byte[] placeOf(byte[] key) {
    return Keys.slice(key, 0, PLACE);
  }

  public static Hash chatOf(byte[] keyOrPlace) {
    return Keys.hash(keyOrPlace, 1);
  }

  public static long hlcOf(byte[] key) {
    return Keys.longAt(key, PLACE);
  }

  public static Hash idOf(byte[] key) {
    return Keys.hash(key, ID);
  }

  /** The part of a key that clients get as a cursor: the stamp and the start of the id. */
  public static Bytes cursorOf(byte[] key) {
    return Bytes.of(Keys.slice(key, PLACE, MessageRange.CURSOR_LENGTH));
  }

  /** The key of a known message. */
  public static byte[] of(Hash id, IndexEntry seen) {
    return message(seen.place(), seen.hlc(), id);
  }
}
