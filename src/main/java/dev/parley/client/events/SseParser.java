package dev.parley.client.events;

import dev.parley.client.UntrustedResponseException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// An incremental parser for server-sent events, as browsers understand them. It keeps at most one
/// incomplete event.
final class SseParser {

  /// The size limit of an event: enough for the largest message with every character escaped.
  static final int MAX_EVENT_BYTES = 512 * 1024;

  /// An event of the stream.
  ///
  /// @param id the last id that was sent with this or an earlier event, empty for none
  record Event(String id, String type, String data) {}

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final StringBuilder data = new StringBuilder();
  private String id = "";
  private String lastId = "";
  private String type = "";
  private boolean afterReturn;

  /// Returns the events that end in this chunk.
  List<Event> parse(byte[] chunk) {
    List<Event> events = new ArrayList<>();
    for (byte b : chunk) {
      boolean ends = b == '\r' || b == '\n' && !afterReturn;
      boolean skipped = b == '\n' && afterReturn;
      afterReturn = b == '\r';
      if (ends) {
        endLine(events);
      } else if (!skipped) {
        require(line.size() + data.length() < MAX_EVENT_BYTES);
        line.write(b);
      }
    }
    return events;
  }

  /// The last id of a complete block, even of one without data; empty for none.
  String lastId() {
    return lastId;
  }

  private void endLine(List<Event> events) {
    String text = line.toString(StandardCharsets.UTF_8);
    line.reset();
    if (!text.isEmpty()) {
      field(text);
      return;
    }
    if (data.length() > 0) {
      events.add(new Event(id, type, data.substring(0, data.length() - 1)));
    }
    lastId = id;
    data.setLength(0);
    type = "";
  }

  private void field(String text) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? text : text.substring(0, colon);
    String value = colon < 0 ? "" : text.substring(colon + 1);
    value = value.startsWith(" ") ? value.substring(1) : value;
    switch (name) {
      case "id" -> id = value;
      case "event" -> type = value;
      case "data" -> data.append(value).append('\n');
      default -> {} // A comment, or nothing that this client needs.
    }
  }

  private static void require(boolean isShort) {
    if (!isShort) {
      throw new UntrustedResponseException("it has an event without an end");
    }
  }
}
