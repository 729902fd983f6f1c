package dev.parley.node.monitoring;

import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.monitoring.PeerView.State;
import dev.parley.node.monitoring.Problem.Code;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Looks for problems between this node and its peers.
final class NetworkChecks {

  private static final long LONG_MS = TimeUnit.MINUTES.toMillis(5);

  private static final long CATCH_UP_MS = TimeUnit.HOURS.toMillis(1);
  private static final int PEERS_NAMED = 10;

  private NetworkChecks() {}

  static void strangers(NetworkState state, List<Finding> found) {
    if (state.discovery().openToStrangers()) {
      found.add(
          Finding.of(
              Code.OPEN_TO_STRANGERS,
              "The node accepts or dials peers on other machines, and p2p.allow_peers is empty. Any"
                  + " such peer can copy names, groups, channels and who writes to whom, and fill"
                  + " the disk."));
    }
  }

  static void peers(Observation now, List<PeerView> peers, List<Finding> found) {
    List<PeerView> connected = peers.stream().filter(peer -> peer.lostMs() == 0).toList();
    if (connected.isEmpty()) {
      return;
    }
    long silent = connected.stream().filter(peer -> peer.state() == State.SILENT).count();
    if (silent == connected.size()) {
      found.add(
          new Finding(
              Code.PEERS_SILENT,
              String.format(
                  Locale.ROOT,
                  "%s not respond, or the last comparison failed.",
                  silent == 1 ? "The only peer does" : silent + " peers do"),
              Map.of("peers", silent)));
      return;
    }
    if (!now.condition().refusal().isEmpty()) {
      // A node that stores nothing cannot catch up, and that is reported already.
      return;
    }
    if (now.network().catchingUp()) {
      found.add(Finding.of(Code.CATCHING_UP, "No peer has been in sync yet."));
      return;
    }
    long records =
        connected.stream()
            .mapToLong(peer -> peer.missingHere() + peer.missingThere())
            .max()
            .orElse(0);
    if (records > 0
        && connected.stream().noneMatch(peer -> now.nowMs() - peer.equalAt() < LONG_MS)) {
      found.add(
          new Finding(
              Code.PEERS_DIFFER,
              String.format(
                  Locale.ROOT,
                  "For more than five minutes no peer has been in sync; %s at most.",
                  HumanFormat.count(records, "record") + (records == 1 ? " differs" : " differ")),
              Map.of("peers", (long) connected.size(), "records", records)));
    }
  }

  /// Looks for faults of replication that are normal for a while.
  static void lasting(
      Observation now, RecentCounts counts, long catchingUpMs, List<Finding> found) {
    if (catchingUpMs >= CATCH_UP_MS) {
      found.add(
          Finding.of(
              Code.PEERS_DIFFER,
              "The node has been fetching messages for " + HumanFormat.time(catchingUpMs) + "."));
    }
    if (counts.keepsGrowing(one -> one.api().unconfirmed())) {
      found.add(
          Finding.of(
              Code.PEERS_SILENT,
              "For more than five minutes, no peer has confirmed some writes of clients."));
    }
    // A stranger's node can stay silent on purpose.
    if (!now.network().discovery().openToStrangers()
        && counts.hasHeld(LONG_MS, NetworkChecks::hasSilentPeer)) {
      found.add(
          Finding.of(
              Code.PEERS_SILENT,
              "For five minutes, a connected peer has not responded in gossip."));
    }
  }

  private static boolean hasSilentPeer(Observation seen) {
    return seen.network().peers().stream()
        .anyMatch(peer -> !peer.mesh().isEmpty() && peer.silentMs() > 0);
  }

  static void unreachable(NetworkState state, List<Finding> found) {
    Map<String, String> errors = state.discovery().dialErrors();
    if (!errors.isEmpty()) {
      String reason =
          new TreeMap<>(errors)
              .entrySet().stream()
                  .limit(PEERS_NAMED)
                  .map(error -> error.getKey() + ": " + error.getValue() + ".")
                  .collect(Collectors.joining(" "));
      found.add(new Finding(Code.PEER_UNREACHABLE, reason, Map.of("peers", (long) errors.size())));
    }
  }

  static void forgedRecords(long records, List<Finding> found) {
    if (records > 0) {
      found.add(
          new Finding(
              Code.FORGED_RECORDS,
              HumanFormat.count(records, "record") + " in the last ten minutes.",
              Map.of("records", records)));
    }
  }
}
