package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import org.jspecify.annotations.Nullable;

/// Selects messages of a chat.
@Stable
public final class MessageFilter {

  private final int limit;
  private final @Nullable String after;
  private final long fromMs;
  private final long toMs;
  private final boolean oldestFirst;
  private final @Nullable Address addressee;

  private MessageFilter(
      int limit,
      @Nullable String after,
      long fromMs,
      long toMs,
      boolean oldestFirst,
      @Nullable Address addressee) {
    this.limit = limit;
    this.after = after;
    this.fromMs = fromMs;
    this.toMs = toMs;
    this.oldestFirst = oldestFirst;
    this.addressee = addressee;
  }

  public static MessageFilter latest(int limit) {
    return new MessageFilter(limit, null, 0, Long.MAX_VALUE, false, null);
  }

  /// Selects messages in ascending order, after a cursor or else from the start of the chat.
  public static MessageFilter since(@Nullable String cursor, int limit) {
    return new MessageFilter(limit, cursor, 0, Long.MAX_VALUE, true, null);
  }

  /// Returns the next page, after one whose `next` is `cursor`.
  public MessageFilter next(@Nullable String cursor) {
    return new MessageFilter(limit, cursor, fromMs, toMs, oldestFirst, addressee);
  }

  /// Restricts the filter to a range of HLC times, in Unix milliseconds.
  public MessageFilter withTimeRange(long fromMs, long toMs) {
    return new MessageFilter(limit, after, fromMs, toMs, oldestFirst, addressee);
  }

  /// Restricts the filter to addressed messages, such as key grants, whose `to` lists this user.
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

  /// Returns the maximum number of messages, 1 to 500.
  public int limit() {
    return limit;
  }

  /// Returns the `next` of the previous page, or an HLC timestamp in decimal; null for the first
  /// page.
  public @Nullable String after() {
    return after;
  }

  /// Returns the earliest time of the HLC timestamp, in Unix milliseconds.
  public long fromMs() {
    return fromMs;
  }

  /// Returns the latest time of the HLC timestamp; [Long#MAX_VALUE] for no limit.
  public long toMs() {
    return toMs;
  }

  /// Returns whether messages are listed in ascending order.
  public boolean oldestFirst() {
    return oldestFirst;
  }

  /// Returns the user set by [#addressedTo]. Without one, addressed messages are excluded.
  public @Nullable Address addressee() {
    return addressee;
  }
}
