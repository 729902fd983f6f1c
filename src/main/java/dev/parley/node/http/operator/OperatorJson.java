package dev.parley.node.http.operator;

import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreCondition.TableCheck;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.Blocked;
import dev.parley.node.bus.network.NetworkState.Bootstrap;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.monitoring.HealthMonitor;
import dev.parley.node.monitoring.NodeDescription;
import dev.parley.node.monitoring.PeerView;
import dev.parley.node.monitoring.Problem;
import dev.parley.node.monitoring.RecoveryCheck;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import java.math.BigDecimal;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Writes the state of the node for its operators.
final class OperatorJson {

  private static final int MAX_PEERS = 100;

  private final NodeDescription node;
  private final LogLevel log;
  private final HealthMonitor seen;
  private final Certificates certificates;
  private final long startedMs;
  private final JsonWriter json = new JsonWriter(8_192);

  OperatorJson(
      NodeDescription node,
      LogLevel log,
      HealthMonitor seen,
      Certificates certificates,
      long startedMs) {
    this.node = node;
    this.log = log;
    this.seen = seen;
    this.certificates = certificates;
    this.startedMs = startedMs;
  }

  JsonWriter write() {
    NetworkState network = seen.now().network();
    json.object().field("state", seen.state()).field("summary", seen.summary());
    json.name("problems").array();
    seen.problems().forEach(this::problem);
    json.endArray().name("survival").array();
    seen.recoveryChecks().forEach(this::fact);
    json.endArray();
    node();
    certificate(certificates.current());
    json.field("records_received", network.received().stored());
    json.field("peer_count", network.peers().size()).name("peers").array();
    seen.peers().stream().limit(MAX_PEERS).forEach(this::peer);
    json.endArray().name("bootstrap").array();
    network.discovery().bootstrap().forEach(this::bootstrap);
    json.endArray().name("blocked").array();
    network.discovery().blocked().forEach(this::blocked);
    json.endArray();
    store();
    json.name("join").array();
    network.addresses().forEach(json::string);
    return json.endArray().end();
  }

  private void problem(Problem problem) {
    json.object().field("code", problem.code().toString());
    json.field("level", problem.code().level().toString()).field("since", problem.sinceMs());
    json.field("title", problem.code().title()).field("reason", problem.reason());
    json.name("values").object();
    new TreeMap<>(problem.values()).forEach(json::field);
    json.end().field("remedy", problem.code().remedy());
    json.field("help", problem.code().help()).end();
  }

  private void fact(RecoveryCheck fact) {
    json.object().field("code", fact.topic().toString()).field("risk", fact.risk().toString());
    json.field("text", fact.text());
    optionalText("step", fact.step());
    time("time", fact.timeMs()).field("help", fact.topic().help()).end();
  }

  private void optionalText(String name, @Nullable Object text) {
    json.name(name);
    if (text == null) {
      json.nullValue();
    } else {
      json.string(text.toString());
    }
  }

  private void node() {
    json.name("node").object().field("peer_id", node.id().toString());
    json.field("version", node.version()).field("started", startedMs);
    optionalText("url", node.url());
    json.field("now", seen.now().nowMs()).name("log");
    if (log.level() == null) {
      json.nullValue();
    } else {
      json.object().field("level", log.level());
      time("until", log.untilMs()).end();
    }
    json.end();
  }

  private void certificate(@Nullable CertifiedKey served) {
    if (served != null) {
      json.name("certificate").object().field("issuer", served.issuer());
      json.field("expires", served.certificate().getNotAfter().getTime()).end();
    }
  }

  private void peer(PeerView view) {
    NetworkState.Peer peer = view.peer();
    json.object().field("peer_id", peer.id()).field("address", peer.address());
    json.field("direction", peer.outbound() ? "outbound" : "inbound").field("agent", peer.agent());
    json.field("state", view.state().toString()).field("since", peer.connectedAt());
    time("lost", view.lostMs());
    optional("round_trip_ms", peer.roundTripMs() < 0 ? null : peer.roundTripMs());
    optional("clock_ms", peer.clockMs());
    long now = seen.now().nowMs();
    optional("equal_ms_ago", view.equalAt() == 0 ? null : Math.max(0, now - view.equalAt()));
    json.field("to_fetch", view.missingHere()).field("to_send", view.missingThere());
    json.field("last_comparison", peer.lastSession()).end();
  }

  private void bootstrap(Bootstrap peer) {
    json.object().field("peer_id", peer.id()).name("addresses").array();
    peer.addresses().forEach(json::string);
    json.endArray().field("connected", peer.connected()).field("by", by(peer.fixed()));
    json.name("error");
    (peer.failure().isEmpty() ? json.nullValue() : json.string(peer.failure())).end();
  }

  private void blocked(Blocked peer) {
    json.object().field("peer_id", peer.id()).field("by", by(peer.fixed())).end();
  }

  private static String by(boolean fixed) {
    return fixed ? "settings" : "operator";
  }

  private void store() {
    StoreCondition condition = seen.now().condition();
    json.name("messages").object();
    optional(
        "total",
        seen.now().store() == null
            ? null
            : seen.now().store().records().get(Domain.MESSAGES.ordinal()));
    optional("per_minute", seen.messagesPerMinute());
    json.end().name("commit_ms");
    if (condition.commitP99Micros() == 0) {
      json.nullValue();
    } else {
      json.object().name("median").number(millis(condition.commitP50Micros()));
      json.name("p99").number(millis(condition.commitP99Micros())).end();
    }
    FileStats files = seen.now().files();
    json.name("disk").object();
    optional(
        "used", seen.now().store() == null ? null : seen.now().store().diskBytes() + files.bytes());
    optional("free", condition.freeBytes() == 0 ? null : condition.freeBytes());
    optional(
        "purged",
        seen.now().store() == null ? null : seen.now().store().purgedBytes() + files.heldBytes());
    json.field("files_missing", seen.now().network().files().missingBytes());
    optional("full_in_ms", seen.diskFullInMs());
    json.end();

    json.name("check");
    check(condition.check());
  }

  private static BigDecimal millis(long micros) {
    return BigDecimal.valueOf(micros, 3);
  }

  private void check(TableCheck check) {
    if (check.startedMs() == 0) {
      json.nullValue();
      return;
    }
    json.object().field("running", check.running()).field("started", check.startedMs());
    json.field("tables", check.tables()).field("read", check.read()).name("damaged").array();
    check.damaged().forEach(json::string);
    json.endArray().end();
  }

  /// Writes a time; 0 is written as null.
  private JsonWriter time(String name, long ms) {
    return optional(name, ms == 0 ? null : ms);
  }

  private JsonWriter optional(String name, @Nullable Long value) {
    json.name(name);
    return value == null ? json.nullValue() : json.number(value);
  }
}
