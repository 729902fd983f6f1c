package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Selects messages of a chat.
 *
 * @param limit maximum number of messages, 1 to 500
 * @param after the {@code next} of the previous page, or an hlc in decimal; null for the first page
 * @param fromMs earliest time of the hlc, in Unix milliseconds
 * @param toMs latest time of the hlc; {@link Long#MAX_VALUE} for no limit
 * @param oldestFirst the order; otherwise newest first
 * @param addressee selects the messages that are addressed to this user; null for all others
 */
@Stable
@NullMarked
public record MessageFilter(
    int limit,
    @Nullable String after,
    long fromMs,
    long toMs,
    boolean oldestFirst,
    @Nullable Address addressee) {

  /** Selects messages that are addressed to nobody in particular. */
  public MessageFilter(
      int limit, @Nullable String after, long fromMs, long toMs, boolean oldestFirst) {
    this(limit, after, fromMs, toMs, oldestFirst, null);
  }

  public static MessageFilter latest(int limit) {
    return new MessageFilter(limit, null, 0, Long.MAX_VALUE, false);
  }

  /** The oldest messages after a cursor, or of the whole chat if it is null. */
  public static MessageFilter since(@Nullable String cursor, int limit) {
    return new MessageFilter(limit, cursor, 0, Long.MAX_VALUE, true);
  }

  /** The next page, after one whose {@code next} is {@code cursor}. */
  public MessageFilter next(@Nullable String cursor) {
    return new MessageFilter(limit, cursor, fromMs, toMs, oldestFirst, addressee);
  }

  /** The same range of the messages whose {@code to} names this user. */
  public MessageFilter addressedTo(Address user) {
    return new MessageFilter(limit, after, fromMs, toMs, oldestFirst, user);
  }

  String query() {
    StringBuilder query = new StringBuilder("?limit=").append(limit);
    if (after != null) {
      query.append("&after=").append(after);
    }
    if (fromMs > 0) {
      query.append("&from_ts=").append(fromMs);
    }
    if (toMs < Long.MAX_VALUE) {
      query.append("&to_ts=").append(toMs);
    }
    if (addressee != null) {
      query.append("&to=").append(addressee);
    }
    return oldestFirst ? query.append("&order=asc").toString() : query.toString();
  }
}
