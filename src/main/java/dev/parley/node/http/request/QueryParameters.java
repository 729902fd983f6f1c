package dev.parley.node.http.request;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.MessageRange;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.clock.Hlc;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a query string. Rejects unknown and repeated parameters.
public final class QueryParameters {

  public static final int MAX_PAGE = 500;

  /// Below the 30 seconds after which many proxies give up on a response.
  private static final int MAX_POLL_SECONDS = 25;

  private static final int DEFAULT_PAGE = 50;
  private static final long MAX_MS = Hlc.physicalMs(Long.MAX_VALUE);

  private static final Pattern NAME = Pattern.compile("[a-z_]{1,16}");

  private final Map<String, String> values = new HashMap<>();

  /// @param query the raw query string, without the question mark
  public QueryParameters(@Nullable String query, Set<String> known) {
    if (query == null || query.isEmpty()) {
      return;
    }
    int at = 0;
    while (at >= 0) {
      int ampersand = query.indexOf('&', at);
      int end = ampersand < 0 ? query.length() : ampersand;
      if (end > at) {
        add(query.substring(at, end), known);
      }
      at = ampersand < 0 ? -1 : ampersand + 1;
    }
  }

  /// Throws if a query has an invalid escape.
  public static void requireValidEscapes(@Nullable String query) {
    if (query == null || query.indexOf('%') < 0) {
      return;
    }
    for (String pair : query.split("&")) {
      String name = pair.substring(0, Math.max(0, pair.indexOf('=')));
      Percent.decode(pair, true, NAME.matcher(name).matches() ? name : "query");
    }
  }

  private void add(String pair, Set<String> known) {
    int equals = pair.indexOf('=');
    String name = Percent.decode(equals < 0 ? pair : pair.substring(0, equals), true, "query");
    if (!known.contains(name)) {
      throw HttpError.invalid(
          name.length() > 64 ? "query" : name, "is not a query parameter of this request");
    }
    String value = equals < 0 ? "" : Percent.decode(pair.substring(equals + 1), true, name);
    if (values.put(name, value) != null) {
      throw HttpError.invalid(name, "must not be repeated");
    }
  }

  public Wait waitUntil() {
    String wait = values.get("wait");
    if (wait == null) {
      return Wait.ACCEPTED;
    }
    return switch (wait) {
      case "committed" -> Wait.COMMITTED;
      case "replicated" -> Wait.REPLICATED;
      default -> throw HttpError.invalid("wait", "must be committed or replicated");
    };
  }

  /// Whether the writer acknowledges a record only once it is durable. With `wait=replicated` it
  /// acknowledges earlier, so that replication overlaps the fsync.
  public boolean untilDurable() {
    return waitUntil() == Wait.COMMITTED;
  }

  public int limit() {
    return limit(MAX_PAGE);
  }

  public int limit(int max) {
    return (int) number("limit", DEFAULT_PAGE, 1, max);
  }

  public int maxMissed() {
    return (int) number("max_missed", Integer.MAX_VALUE, 0, Integer.MAX_VALUE);
  }

  /// Returns how long a long poll may wait for an event; null for an endless stream.
  public @Nullable Duration poll() {
    return values.containsKey("poll")
        ? Duration.ofSeconds(number("poll", 0, 0, MAX_POLL_SECONDS))
        : null;
  }

  public InboxFilter only() {
    String only = values.get("only");
    if (only == null) {
      return InboxFilter.ALL;
    }
    for (InboxFilter filter : List.of(InboxFilter.ACCEPTED, InboxFilter.REQUESTS)) {
      if (only.equals(filter.toString())) {
        return filter;
      }
    }
    throw HttpError.invalid("only", "must be accepted or requests");
  }

  public @Nullable String text(String name) {
    return values.get(name);
  }

  public @Nullable Address address(String name) {
    String text = text(name);
    try {
      return text == null ? null : Address.parse(text);
    } catch (MalformedException malformed) {
      throw HttpError.invalid(name, malformed.reason());
    }
  }

  /// Parses a fixed-size pagination cursor.
  public @Nullable Bytes cursor(String name, int bytes) {
    return cursor(name, bytes, 1);
  }

  /// Parses a pagination cursor that consists of several fixed-size parts.
  public @Nullable Bytes cursor(String name, int bytes, int maxParts) {
    String text = values.get(name);
    return text == null ? null : parseCursor(name, text, bytes, maxParts);
  }

  /// Parses a multi-part pagination cursor from its hex text.
  public static Bytes parseCursor(String name, String text, int bytes, int maxParts) {
    int parts = text.length() / (2 * bytes);
    if (parts >= 1 && parts <= maxParts && text.length() == 2 * bytes * parts) {
      try {
        return Bytes.of(HexFormat.of().parseHex(text));
      } catch (IllegalArgumentException notHex) {
        // Falls through to the validation error.
      }
    }
    String digits =
        2 * bytes
            + " hex digits"
            + (maxParts == 1 ? "" : ", or of up to " + maxParts + " such parts");
    throw HttpError.invalid(name, "must be a cursor of " + digits);
  }

  public MessageRange range() {
    boolean ascending = ascending();
    Bytes after = MessageCursor.parse("after", values.get("after"), ascending);
    long from = number("from_ts", 0, 0, MAX_MS);
    long to = number("to_ts", MAX_MS, 0, MAX_MS);
    // In descending order, the next page has earlier messages.
    return new MessageRange(
        ascending ? after : null, ascending ? null : after, from, to, ascending, limit());
  }

  private boolean ascending() {
    String order = values.getOrDefault("order", "desc");
    if (!order.equals("asc") && !order.equals("desc")) {
      throw HttpError.invalid("order", "must be asc or desc");
    }
    return order.equals("asc");
  }

  private long number(String name, long absent, long min, long max) {
    String text = values.get(name);
    if (text == null) {
      return absent;
    }
    long value;
    try {
      value = Hlc.parse(text, name);
    } catch (MalformedException notNumber) {
      value = -1;
    }
    if (value < min || value > max) {
      throw HttpError.invalid(name, "must be a number from " + min + " to " + max);
    }
    return value;
  }
}
