package dev.parley.node.monitoring;

import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.protocol.records.Domain;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/// Metrics of the network, updated at each scrape. Labels have fixed sets of values, except for the
/// ids of peers: their number is limited, and those of disconnected peers are removed.
public final class NetworkMetrics {

  /// Peers with time series of their own, one per domain.
  static final int MAX_PEERS = 50;

  private static final double MICROS = 1e6;

  private final MeterRegistry registry;
  private final InstantSource clock;
  private final MultiGauge ages;

  private volatile NetworkState state = NetworkState.ALONE;

  public NetworkMetrics(MeterRegistry registry, InstantSource clock) {
    this.registry = registry;
    this.clock = clock;
    this.ages =
        MultiGauge.builder("parley.sync.equal.age")
            .description("Time since a peer was last in sync, by domain")
            .baseUnit("seconds")
            .register(registry);
    peers();
    received();
    gossip();
    sync();
    files();
  }

  /// Sets the state for the next scrape. Blocks for a moment: not for event loops.
  public synchronized void update(NetworkState newState) {
    state = newState;
    ages.register(ages(newState), true);
  }

  private List<MultiGauge.Row<?>> ages(NetworkState shown) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    long now = clock.millis();
    NetworkJson.shown(shown).stream()
        .limit(MAX_PEERS)
        .forEach(peer -> peer.domains().forEach(known -> age(rows, peer, known, now)));
    return rows;
  }

  private void age(List<MultiGauge.Row<?>> rows, Peer peer, DomainState known, long now) {
    if (known.equalAt() > 0) {
      Tags tags = Tags.of("peer", peer.id(), "domain", known.domain());
      rows.add(MultiGauge.Row.of(tags, Math.max(0, now - known.equalAt()) / 1e3));
    }
  }

  private void peers() {
    String name = "parley.network.peers";
    String description = "Connected peers";
    gauge(name, description, Tags.of("direction", "outbound"), all -> count(all, Peer::outbound));
    gauge(
        name,
        description,
        Tags.of("direction", "inbound"),
        all -> count(all, peer -> !peer.outbound()));
    gauge(
        "parley.network.mesh.peers",
        "Peers in the gossip mesh",
        Tags.empty(),
        all -> count(all, peer -> !peer.mesh().isEmpty()));
    gauge(
        "parley.network.silent.peers",
        "Peers in the gossip mesh that do not respond there",
        Tags.empty(),
        all -> count(all, peer -> !peer.mesh().isEmpty() && peer.silentMs() > 0));
    gauge(
        "parley.network.lowest.score",
        "Lowest gossipsub score of a peer; negative if it misbehaved",
        Tags.empty(),
        all -> all.peers().stream().mapToDouble(Peer::score).min().orElse(0));
    gauge(
        "parley.network.catching.up",
        "1 until the node has been in sync with a peer",
        Tags.empty(),
        all -> all.catchingUp() ? 1 : 0);
    gauge(
        "parley.network.known.peers",
        "Peers whose addresses are known",
        Tags.empty(),
        all -> all.discovery().known());
    gauge(
        "parley.network.routing.table",
        "Peers in the Kademlia routing table",
        Tags.empty(),
        all -> all.discovery().routingTable());
  }

  private void received() {
    String name = "parley.network.records";
    String description = "Valid records received from peers, by gossip, sync or any other protocol";
    counter(name, description, outcome("stored"), all -> all.received().stored());
    counter(name, description, outcome("duplicate"), all -> all.received().duplicates());
  }

  private void gossip() {
    String messages = "parley.gossip.messages";
    String description =
        "Gossip messages, each with one or more records; no honest node sends rejected ones";
    counter(messages, description, outcome("published"), all -> all.gossip().published());
    counter(messages, description, outcome("received"), all -> all.gossip().received());
    counter(messages, description, outcome("rejected"), all -> all.gossip().rejected());
    counter(messages, description, outcome("ignored"), all -> all.gossip().ignored());
    String signals = "parley.gossip.signals";
    String typing = "Typing signals in gossip; ignored ones were too old or too frequent";
    counter(signals, typing, outcome("published"), all -> all.gossip().signals().published());
    counter(signals, typing, outcome("accepted"), all -> all.gossip().signals().accepted());
    counter(signals, typing, outcome("ignored"), all -> all.gossip().signals().ignored());
    counter(signals, typing, outcome("rejected"), all -> all.gossip().signals().rejected());
    String records = "parley.gossip.records";
    String inside = "Records in gossip messages; sync brings dropped ones";
    counter(records, inside, outcome("announced"), all -> all.gossip().announced());
    counter(records, inside, outcome("received"), all -> all.gossip().records());
    counter(records, inside, outcome("dropped"), all -> all.gossip().dropped());
    counter(
        "parley.gossip.reconnects",
        "Connections replaced because a peer did not respond in gossip",
        Tags.empty(),
        all -> all.gossip().reconnects());
    commit("0.5", all -> all.gossip().commitP50Micros());
    commit("0.99", all -> all.gossip().commitP99Micros());
  }

  private void commit(String quantile, ToLongFunction<NetworkState> micros) {
    Gauge.builder("parley.gossip.commit", this, own -> micros.applyAsLong(own.state) / MICROS)
        .description("Time from a message's arrival to its commit, in the last minutes")
        .baseUnit("seconds")
        .tag("quantile", quantile)
        .register(registry);
  }

  private void sync() {
    String sessions = "parley.sync.sessions";
    String description = "Sync sessions that this node started";
    counter(sessions, description, outcome("done"), all -> all.sync().sessions());
    counter(sessions, description, outcome("failed"), all -> all.sync().failures());
    String differences = "parley.sync.differences";
    String found = "Missing records that sync found, by the side that lacked them";
    counter(differences, found, side("here"), all -> all.sync().missingHere());
    counter(differences, found, side("there"), all -> all.sync().missingThere());
    String records = "parley.sync.records";
    String moved = "Records that sync sessions transferred; no honest node sends refused ones";
    counter(records, moved, outcome("stored"), all -> all.sync().stored());
    counter(records, moved, outcome("refused"), all -> all.sync().refused());
    counter(records, moved, outcome("pushed"), all -> all.sync().pushed());
    Tags none = Tags.empty();
    counter(
        "parley.sync.equal",
        "Comparisons that found no difference",
        none,
        all -> all.sync().equal());
    counter(
        "parley.sync.bytes",
        "Bytes of sync sessions, sent and received",
        none,
        all -> all.sync().bytes());
    counter(
        "parley.sync.round.trips",
        "Round trips of sync sessions",
        none,
        all -> all.sync().roundTrips());
    counter(
        "parley.signature.checks",
        "Verified signatures of records from peers",
        none,
        all -> all.sync().signatureChecks());
    for (Domain domain : Domain.values()) {
      missing(domain, "here", DomainState::missingHere);
      missing(domain, "there", DomainState::missingThere);
    }
    peersIn("equal", NetworkMetrics::isEqual);
    peersIn("different", peer -> !peer.domains().isEmpty() && !isEqual(peer));
    peersIn("unknown", peer -> peer.domains().isEmpty());
  }

  private void files() {
    gauge(
        "parley.transfer.missing.files",
        "Live files of which this node lacks pieces, also those that are still being uploaded",
        Tags.empty(),
        all -> all.files().missing());
    gauge(
        "parley.transfer.missing.bytes",
        "Size of the pieces that this node lacks",
        Tags.empty(),
        all -> all.files().missingBytes());
    String bytes = "parley.transfer.bytes";
    String moved = "Bytes of files that this node fetched from peers, and served to them";
    counter(bytes, moved, Tags.of("direction", "fetched"), all -> all.files().fetchedBytes());
    counter(bytes, moved, Tags.of("direction", "served"), all -> all.files().servedBytes());
    counter(
        "parley.transfer.wrong.pieces",
        "Pieces from peers that failed the check; no honest node sends one",
        Tags.empty(),
        all -> all.files().wrongPieces());
  }

  private void missing(Domain domain, String side, ToLongFunction<DomainState> count) {
    gauge(
        "parley.sync.missing",
        "Records missing on one side: the maximum over the last sessions with all peers",
        side(side).and("domain", domain.kind()),
        all -> most(all, domain.kind(), count));
  }

  private static double most(NetworkState all, String domain, ToLongFunction<DomainState> count) {
    return all.peers().stream()
        .flatMap(peer -> peer.domains().stream())
        .filter(known -> known.domain().equals(domain))
        .mapToLong(count)
        .max()
        .orElse(0);
  }

  private void peersIn(String state, Predicate<Peer> matches) {
    gauge(
        "parley.sync.peers",
        "Peers by the result of the last session",
        Tags.of("state", state),
        all -> count(all, matches));
  }

  /// Whether the last sync session found the peer in sync in all domains.
  private static boolean isEqual(Peer peer) {
    return !peer.domains().isEmpty()
        && peer.domains().stream()
            .allMatch(known ->
                known.equalAt() > 0 && known.missingHere() == 0 && known.missingThere() == 0);
  }

  private static double count(NetworkState all, Predicate<Peer> which) {
    return all.peers().stream().filter(which).count();
  }

  private static Tags outcome(String word) {
    return Tags.of("outcome", word);
  }

  private static Tags side(String word) {
    return Tags.of("side", word);
  }

  private void gauge(
      String name, String description, Tags tags, ToDoubleFunction<NetworkState> value) {
    Gauge.builder(name, this, own -> value.applyAsDouble(own.state))
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private void counter(
      String name, String description, Tags tags, ToDoubleFunction<NetworkState> value) {
    FunctionCounter.builder(name, this, own -> value.applyAsDouble(own.state))
        .description(description)
        .tags(tags)
        .register(registry);
  }
}
