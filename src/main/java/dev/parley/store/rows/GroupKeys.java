package dev.parley.store.rows;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Seniority;
import java.nio.ByteBuffer;

/**
 * Keys of the members column: {@code chat[32] form[1]}, followed by fields that depend on the form.
 * Only ops are records. All other rows are derived from them.
 */
public final class GroupKeys {

  /** {@code op_id[32]} to the encoded op. */
  public static final byte OP = 0;

  /** {@code op_id[32]} to the {@link OpPlace} of an op whose ancestors have all arrived. */
  public static final byte PLACE = 1;

  /** {@code missing[32] op_id[32]}: an op waits for the first missing op that it names. */
  static final byte WAITING = 2;

  /** {@code user[20]} to the {@link MemberRow} of everybody who was ever a member. */
  public static final byte MEMBER = 3;

  /** {@code user[20] time[8]} to the user's role from then on. */
  static final byte STANDING = 4;

  /** {@code depth[4] op_id[32]} to an admin, by seniority. */
  public static final byte ADMIN = 5;

  /** The same for former admins who left and whose ops may still count. */
  public static final byte LEFT = 6;

  /** {@code number[8]} to the id of an op that matters to clients, in the order of arrival. */
  public static final byte LISTED = 7;

  public static final int FORM = Hash.LENGTH;

  private static final int BODY = FORM + 1;

  private GroupKeys() {}

  public static byte[] op(Hash chat, Hash id) {
    return key(chat, OP, Hash.LENGTH).put(id.view()).array();
  }

  public static byte[] place(Hash chat, Hash id) {
    return key(chat, PLACE, Hash.LENGTH).put(id.view()).array();
  }

  public static byte[] waiting(Hash chat, Hash missing, Hash id) {
    return key(chat, WAITING, 2 * Hash.LENGTH).put(missing.view()).put(id.view()).array();
  }

  /** The start of the keys of all ops that wait for {@code missing}. */
  public static byte[] waitingFor(Hash chat, Hash missing) {
    return key(chat, WAITING, Hash.LENGTH).put(missing.view()).array();
  }

  public static byte[] member(Hash chat, Address user) {
    return key(chat, MEMBER, Address.LENGTH).put(user.view()).array();
  }

  static byte[] standing(Hash chat, Address user, long time) {
    return key(chat, STANDING, Address.LENGTH + 8).put(user.view()).putLong(time).array();
  }

  public static byte[] seniority(Hash chat, byte form, Seniority place) {
    return key(chat, form, 4 + Hash.LENGTH).putInt(place.depth()).put(place.op().view()).array();
  }

  public static byte[] listed(Hash chat, long number) {
    return key(chat, LISTED, 8).putLong(number).array();
  }

  public static byte[] prefix(Hash chat, byte form) {
    return key(chat, form, 0).array();
  }

  private static ByteBuffer key(Hash chat, byte form, int rest) {
    return ByteBuffer.allocate(BODY + rest).put(chat.view()).put(form);
  }

  /** The user in the key of a member or a standing. */
  public static Address userOf(byte[] key) {
    return Keys.address(key, BODY);
  }

  /** The op at the end of a key. */
  public static Hash opOf(byte[] key) {
    return Keys.hash(key, key.length - Hash.LENGTH);
  }

  public static long numberOf(byte[] listedKey) {
    return Keys.longAt(listedKey, BODY);
  }
}
