package dev.parley.node.monitoring;

import dev.parley.base.LateInit;
import dev.parley.base.Sizes;
import dev.parley.node.monitoring.PeerView.State;
import dev.parley.node.monitoring.Problem.Code;
import dev.parley.node.monitoring.Problem.Level;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds a node's problems from regular observations, and remembers when each began.
public final class HealthMonitor {

  private final RecentCounts counts = new RecentCounts();
  private final DiskForecast disk = new DiskForecast();
  private final PeerLog peers = new PeerLog();
  private final NodeDescription node;
  private final BooleanSupplier isRemoved;
  private Map<Code, Problem> problems = Map.of();
  private List<RecoveryCheck> recoveryChecks = List.of();
  @LateInit private Observation now;

  /// @param isRemoved whether the node has the roster of a private network that does not list it
  public HealthMonitor(NodeDescription node, BooleanSupplier isRemoved) {
    this.node = node;
    this.isRemoved = isRemoved;
  }

  /// Adds an observation. Call it every ten seconds, and before any other method.
  public void observe(Observation observation) {
    now = observation;
    counts.add(now);
    if (now.condition().freeBytes() > 0) {
      disk.add(now.nowMs(), now.condition().freeBytes());
    }
    peers.add(now.nowMs(), now.network());
    Map<Code, Problem> found = new EnumMap<>(Code.class);
    for (Finding finding : findings()) {
      Problem before = problems.get(finding.code());
      long since = before == null ? now.nowMs() : before.sinceMs();
      found.put(
          finding.code(), new Problem(finding.code(), since, finding.reason(), finding.values()));
    }
    problems = found;
    recoveryChecks = RecoveryReadiness.facts(node, now.recovery(), now.network(), now.nowMs());
  }

  private List<Finding> findings() {
    List<Finding> found = new ArrayList<>();
    StoreChecks.disk(now, diskFullInMs(), found);
    if (isRemoved.getAsBoolean()) {
      found.add(
          Finding.of(Code.NODE_REMOVED, "The roster does not list it, so it rejects messages."));
    }
    // Of two findings with one code, the later is shown.
    ClockCheck.members(now.api().clockSkews(), found);
    if (now.store() != null) {
      StoreChecks.warnings(now.store().warnings(), found);
    }
    StoreChecks.warnings(now.network().discovery().warnings(), found);
    StoreChecks.load(now, counts, found);
    if (!now.networkAnswers()) {
      found.add(Finding.of(Code.P2P_SILENT, "So it is unknown which other nodes are connected."));
    }
    NetworkChecks.strangers(now.network(), found);
    NetworkChecks.unreachable(now.network(), found);
    NetworkChecks.lasting(now, counts, catchingUpMs(), found);
    NetworkChecks.peers(now, peers(), found);
    // A stranger's node can claim any version.
    if (!now.network().discovery().openToStrangers()) {
      VersionCheck.compare(node.version(), peers()).ifPresent(found::add);
    }
    NetworkChecks.forgedRecords(counts.forgedRecords(), found);
    return found;
  }

  private long catchingUpMs() {
    Problem note = problems.get(Code.CATCHING_UP);
    return note == null || !now.network().catchingUp() ? 0 : now.nowMs() - note.sinceMs();
  }

  public Observation now() {
    return now;
  }

  /// The problems, the worst first.
  public List<Problem> problems() {
    return List.copyOf(problems.values());
  }

  /// Returns the disaster recovery checks; empty while the store does not respond.
  public List<RecoveryCheck> recoveryChecks() {
    return recoveryChecks;
  }

  /// The connected and the recently lost peers; peers with problems come first.
  public List<PeerView> peers() {
    return peers.peers();
  }

  /// Messages stored in the last minute; null in the first minute.
  public @Nullable Long messagesPerMinute() {
    return counts.messagesPerMinute();
  }

  /// When the disk will be full at the current rate; null if unknown or never.
  public @Nullable Long diskFullInMs() {
    return disk.fullInMs(now.nowMs(), now.condition().freeBytes(), now.condition().minFreeBytes());
  }

  /// Returns the overall health: `well`, `attention` or `failing`.
  public String state() {
    return switch (worst()) {
      case ERROR -> "failing";
      case WARNING -> "attention";
      case NOTE -> isAtRisk() ? "attention" : "well";
    };
  }

  private boolean isAtRisk() {
    return recoveryChecks.stream().anyMatch(fact -> fact.risk() == RecoveryCheck.Risk.WARNING);
  }

  private Level worst() {
    return problems.keySet().stream().map(Code::level).min(Level::compareTo).orElse(Level.NOTE);
  }

  /// Returns a one-line health summary.
  public String summary() {
    String first = "";
    if (worst() == Level.NOTE) {
      first = isAtRisk() ? "Running, but with " + risksInWords() + ". " : "Healthy. ";
    }
    String problem = problems.isEmpty() ? "" : problems().getFirst().code().title() + ". ";
    long free = now.condition().freeBytes();
    String space = free == 0 ? "" : " " + Sizes.text(free) + " free.";
    String others = now.networkAnswers() ? " " + peersInWords() : "";
    return (first + problem).strip() + others + space;
  }

  private String risksInWords() {
    return recoveryChecks.stream()
        .filter(check -> check.risk() == RecoveryCheck.Risk.WARNING)
        .map(check ->
            check.topic() == RecoveryCheck.Topic.ROOT_KEY
                ? "an unsaved root key"
                : "a single point of failure")
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  private String peersInWords() {
    List<PeerView> connected = peers().stream().filter(peer -> peer.lostMs() == 0).toList();
    int all = connected.size();
    long same = connected.stream().filter(peer -> peer.state() == State.SAME).count();
    if (all == 0) {
      return "No peer is connected.";
    } else if (same == all) {
      return all == 1
          ? "In sync with 1 peer."
          : String.format(Locale.ROOT, "In sync with %d peers.", all);
    }
    return String.format(
        Locale.ROOT, "In sync with %d of %s.", same, HumanFormat.count(all, "peer"));
  }
}
