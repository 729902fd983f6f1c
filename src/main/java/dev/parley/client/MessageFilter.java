package dev.parley.client;

import dev.parley.base.Stable;

/**
 * Selects messages of a chat.
 *
 * @param limit maximum number of messages, 1 to 500
 * @param after the {@code next} of the previous page, or an hlc in decimal; null for the first page
 * @param fromMs earliest time of the hlc, in Unix milliseconds
 * @param toMs latest time of the hlc; {@link Long#MAX_VALUE} for no limit
 * @param oldestFirst the order; otherwise newest first
 */
@Stable
public record MessageFilter(int limit, String after, long fromMs, long toMs, boolean oldestFirst) {

  public static MessageFilter latest(int limit) {
    return new MessageFilter(limit, null, 0, Long.MAX_VALUE, false);
  }

  /** The oldest messages after a cursor, or of the whole chat if it is null. */
  public static MessageFilter since(String cursor, int limit) {
    return new MessageFilter(limit, cursor, 0, Long.MAX_VALUE, true);
  }

  /** The next page, after one whose {@code next} is {@code cursor}. */
  public MessageFilter next(String cursor) {
    return new MessageFilter(limit, cursor, fromMs, toMs, oldestFirst);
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
    return oldestFirst ? query.append("&order=asc").toString() : query.toString();
  }
}
