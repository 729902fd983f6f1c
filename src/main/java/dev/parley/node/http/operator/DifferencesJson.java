package dev.parley.node.http.operator;

import dev.parley.node.bus.network.PeerDifferences;
import dev.parley.node.bus.network.PeerDifferences.DayCounts;
import dev.parley.node.bus.network.PeerDifferences.DomainDifference;
import dev.parley.node.bus.network.PeerDifferences.RecordDifference;
import dev.parley.protocol.codec.JsonWriter;
import java.time.LocalDate;

/** Writes the differences between this replica and a peer's as JSON. */
final class DifferencesJson {

  private static final int MAX_DAYS = 100;

  private DifferencesJson() {}

  static JsonWriter of(String peer, PeerDifferences found) {
    JsonWriter json = new JsonWriter(1_024).object().field("peer_id", peer);
    json.field("equal", found.records().isEmpty() && found.complete());
    json.field("from", found.fromMs()).field("to", found.toMs()).name("domains").array();
    found.domains().forEach(domain -> domain(json, domain));
    json.endArray().name("records").array();
    found.records().forEach(record -> record(json, record));
    return json.endArray().field("complete", found.complete()).end();
  }

  private static void domain(JsonWriter json, DomainDifference domain) {
    json.object().field("domain", domain.domain().kind());
    json.field("here", domain.here()).field("there", domain.there()).name("days").array();
    domain.days().stream().limit(MAX_DAYS).forEach(day -> day(json, day));
    json.endArray().end();
  }

  private static void day(JsonWriter json, DayCounts day) {
    json.object().field("day", LocalDate.ofEpochDay(day.day()).toString());
    json.field("here", day.here()).field("there", day.there()).end();
  }

  private static void record(JsonWriter json, RecordDifference record) {
    json.object().field("domain", record.domain().kind()).field("id", record.key());
    json.field("time", record.timeMs()).name("missing");
    boolean both = record.here() && record.there();
    (both ? json.nullValue() : json.string(record.here() ? "there" : "here")).end();
  }
}
