package dev.parley.node.monitoring;

import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.protocol.codec.JsonWriter;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;

/// Writes the state of the network for `GET /node`.
public final class NetworkJson {

  /// Limits the response to about 60 KB, because the endpoint needs no signature.
  static final int MAX_PEERS = 100;

  private final long nowMs;

  public NetworkJson(long nowMs) {
    this.nowMs = nowMs;
  }

  /// The peers to show, those of the gossip mesh first.
  static List<Peer> shown(NetworkState state) {
    return state.peers().stream()
        .sorted(Comparator.comparing((Peer peer) -> peer.mesh().isEmpty()))
        .limit(MAX_PEERS)
        .toList();
  }

  /// @param withPeers whether to include the peers' identities, and not only their sync state
  public JsonWriter write(JsonWriter json, NetworkState state, boolean withPeers) {
    json.object().field("catching_up", state.catchingUp());
    json.name("peers").array();
    shown(state).forEach(peer -> peer(json, peer, withPeers));
    json.endArray();
    json.name("received").object().field("stored", state.received().stored());
    json.field("duplicates", state.received().duplicates()).end();
    gossip(json.name("gossip").object(), state.gossip()).end();
    sync(json.name("sync").object(), state.sync()).end();
    files(json.name("files").object(), state.files()).end();
    NetworkState.Discovery discovery = state.discovery();
    json.name("discovery").object().field("known", discovery.known());
    json.field("routing_table", discovery.routingTable());
    return json.field("mode", discovery.mode()).end().end();
  }

  private void peer(JsonWriter json, Peer peer, boolean named) {
    json.object();
    if (named) {
      itself(json, peer);
    }
    json.name("sync").array();
    peer.domains().forEach(state -> domain(json, state));
    json.endArray().end();
  }

  private static void itself(JsonWriter json, Peer peer) {
    json.field("peer_id", peer.id()).field("address", peer.address());
    json.field("direction", peer.outbound() ? "outbound" : "inbound").field("agent", peer.agent());
    json.name("round_trip_ms");
    (peer.roundTripMs() < 0 ? json.nullValue() : json.number(peer.roundTripMs())).name("score");
    rounded(json, peer.score()).name("mesh").array();
    peer.mesh().forEach(json::string);
    json.endArray().field("silent_ms", peer.silentMs());
    json.field("last_session", peer.lastSession());
  }

  /// Writes a number rounded to two decimals; null for NaN and infinity, which JSON lacks.
  private static JsonWriter rounded(JsonWriter json, double value) {
    return Double.isFinite(value)
        ? json.number(
            BigDecimal.valueOf(value).setScale(2, RoundingMode.HALF_EVEN).stripTrailingZeros())
        : json.nullValue();
  }

  private void domain(JsonWriter json, DomainState state) {
    json.object().field("domain", state.domain()).name("equal_ms_ago");
    (state.equalAt() == 0 ? json.nullValue() : json.number(Math.max(0, nowMs - state.equalAt())))
        .field("missing_here", state.missingHere());
    json.field("missing_there", state.missingThere()).end();
  }

  private static JsonWriter gossip(JsonWriter json, NetworkState.Gossip gossip) {
    json.field("published", gossip.published());
    json.field("announced", gossip.announced());
    json.field("received", gossip.received());
    json.field("records", gossip.records());
    json.field("rejected", gossip.rejected());
    json.field("ignored", gossip.ignored());
    json.field("dropped", gossip.dropped());
    json.field("reconnects", gossip.reconnects());
    json.field("commit_p50_us", gossip.commitP50Micros());
    return json.field("commit_p99_us", gossip.commitP99Micros());
  }

  private static JsonWriter files(JsonWriter json, NetworkState.Files files) {
    json.field("missing", files.missing());
    json.field("missing_bytes", files.missingBytes());
    json.field("fetched_bytes", files.fetchedBytes());
    json.field("served_bytes", files.servedBytes());
    return json.field("wrong_pieces", files.wrongPieces());
  }

  private static JsonWriter sync(JsonWriter json, NetworkState.Sync sync) {
    json.field("sessions", sync.sessions());
    json.field("failures", sync.failures());
    json.field("equal", sync.equal());
    json.field("missing_here", sync.missingHere());
    json.field("missing_there", sync.missingThere());
    json.field("stored", sync.stored());
    json.field("refused", sync.refused());
    json.field("pushed", sync.pushed());
    json.field("bytes", sync.bytes());
    json.field("round_trips", sync.roundTrips());
    return json.field("signature_checks", sync.signatureChecks());
  }
}
