package dev.parley.compat.demos.client;

import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/// A page of the history between two addresses, the newest first.
///
/// @param more whether there are older ones; request them with the last entry's time
public record HistoryPage(List<Entry> messages, boolean more) {

  /// A message, still encrypted.
  ///
  /// @param status the status from the server, such as `delivered`
  public record Entry(
      String id,
      String from,
      String to,
      String hash,
      Encrypted encrypted,
      Instant time,
      String status) {

    private static Entry of(JsonObject json) {
      return new Entry(
          DemosFrameReader.text(json, "id"),
          DemosFrameReader.text(json, "from"),
          DemosFrameReader.text(json, "to"),
          DemosFrameReader.text(json, "messageHash"),
          Encrypted.of(DemosFrameReader.object(json, "encrypted")),
          Instant.ofEpochMilli(DemosFrameReader.number(json, "timestamp").orElse(0L)),
          DemosFrameReader.text(json, "status"));
    }
  }

  static HistoryPage of(JsonObject payload) {
    return new HistoryPage(
        DemosFrameReader.objects(payload, "messages").stream().map(Entry::of).toList(),
        Boolean.TRUE.equals(payload.getValue("hasMore")));
  }
}
