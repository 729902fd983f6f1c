package dev.parley.node.monitoring;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Signatures;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.monitoring.RecoveryCheck.Risk;
import dev.parley.node.monitoring.RecoveryCheck.Topic;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Assesses disaster recovery: whether the network would survive the loss of this machine or of an
/// admin's device. The doctor command, the admin page and the metrics all show these checks.
public final class RecoveryReadiness {

  /// How long another node may be offline before it is reported; longer than a restart or an
  /// upgrade.
  private static final long AWAY_MS = TimeUnit.MINUTES.toMillis(5);

  /// How long a replica may be out of sync before it is reported. A busy one is in sync only in
  /// quiet moments.
  private static final long BEHIND_MS = TimeUnit.DAYS.toMillis(1);

  /// The age at which a backup is stale; weekly backups stay below it.
  private static final long OLD_BACKUP_MS = TimeUnit.DAYS.toMillis(8);

  private static final long OLD_VERSION_MS = TimeUnit.DAYS.toMillis(183);
  private static final int NODES_NAMED = 5;

  /// Another node, with the time at which it was last in sync with this one.
  private record Replica(String name, long equalAt, Risk risk) {}

  private final NodeDescription node;
  private final RecoveryState.Saved saved;
  private final RecoveryState.@Nullable Roster roster;
  private final long nowMs;
  private final List<Replica> replicas;

  private RecoveryReadiness(
      NodeDescription node, RecoveryState state, NetworkState network, long nowMs) {
    this.node = node;
    this.saved = state.saved();
    this.roster = state.roster();
    this.nowMs = nowMs;
    this.replicas = roster == null ? List.of() : replicas(network);
  }

  /// @param state null if the store does not respond; then no fact is known
  public static List<RecoveryCheck> facts(
      NodeDescription node, @Nullable RecoveryState state, NetworkState network, long nowMs) {
    return state == null
        ? List.of()
        : new RecoveryReadiness(node, state, network, nowMs).facts(network);
  }

  private List<RecoveryCheck> facts(NetworkState network) {
    List<RecoveryCheck> facts = new ArrayList<>();
    if (roster != null && roster.nodes().isEmpty()) {
      facts.add(emptyNode(network));
    } else if (roster != null) {
      facts.addAll(List.of(admins(), nodes()));
      PoolCheck.of(node.id(), roster, network).ifPresent(facts::add);
    }
    facts.add(backup());
    if (saved.backupMs() != 0 || saved.copyMs() != 0) {
      facts.add(copy());
    }
    if (roster != null && (saved.hasRootKey() || !roster.nodes().isEmpty())) {
      facts.add(rootKey());
    }
    if (saved.restoredMs() != 0) {
      facts.add(restore());
    }
    facts.add(version());
    return facts;
  }

  private static RecoveryCheck emptyNode(NetworkState network) {
    return new RecoveryCheck(
        Topic.NODES,
        Risk.WARNING,
        "This node is empty. It waits for another node to bring the people and their messages.",
        !network.discovery().dialErrors().isEmpty()
            ? "Fix the error with which the other node is unreachable."
            : "Check that another node runs and can reach this one, and that the restored keys are those of the lost server.",
        0);
  }

  private RecoveryCheck admins() {
    return switch (requireNonNull(roster).admins()) {
      case 0 ->
          new RecoveryCheck(
              Topic.ADMINS,
              Risk.WARNING,
              "The network has no admin.",
              "Run `parley network invite --admin`, and open the link.",
              0);
      case 1 ->
          new RecoveryCheck(
              Topic.ADMINS,
              Risk.NOTE,
              "The network has one admin.",
              "Make a second person an admin, in case a phone gets lost.",
              0);
      default ->
          RecoveryCheck.ok(Topic.ADMINS, "The network has " + roster.admins() + " admins.", 0);
    };
  }

  /// The other nodes, the worst first.
  private List<Replica> replicas(NetworkState network) {
    Address self = Signatures.addressOf(node.id());
    Set<String> connected =
        network.peers().stream().map(NetworkState.Peer::id).collect(Collectors.toSet());
    Map<String, Long> equalAt =
        network.contacts().stream()
            .collect(Collectors.toMap(NetworkState.Contact::id, NetworkState.Contact::equalAt));
    return requireNonNull(roster).nodes().stream()
        .filter(other -> !other.address().equals(self))
        .map(other -> {
          long time = equalAt.getOrDefault(other.peerId(), 0L);
          return new Replica(other.name(), time, riskOf(time, connected.contains(other.peerId())));
        })
        .sorted(Comparator.comparing(Replica::risk).reversed().thenComparingLong(Replica::equalAt))
        .toList();
  }

  private Risk riskOf(long equalAt, boolean isConnected) {
    if (isConnected && equalAt == 0) {
      return Risk.NOTE;
    }
    return isWithin(equalAt, isConnected ? BEHIND_MS : AWAY_MS) ? Risk.OK : Risk.WARNING;
  }

  private RecoveryCheck nodes() {
    if (replicas.isEmpty()) {
      return new RecoveryCheck(
          Topic.NODES,
          Risk.NOTE,
          "This is the only node.",
          "Add a second one, also at home, with `parley network invite --for-node`.",
          0);
    }
    String text =
        replicas.stream().limit(NODES_NAMED).map(this::describe).collect(Collectors.joining(" "));
    if (replicas.size() > NODES_NAMED) {
      text += " And " + HumanFormat.count(replicas.size() - NODES_NAMED, "more node") + ".";
    }
    Replica worst = replicas.getFirst();
    String step =
        switch (worst.risk()) {
          case OK -> null;
          case NOTE -> "Wait until it has caught up.";
          case WARNING ->
              "Check that the other node runs and has a connection. If it is gone for good, remove"
                  + " it from the network.";
        };
    long oldest = replicas.stream().mapToLong(Replica::equalAt).min().orElseThrow();
    return new RecoveryCheck(Topic.NODES, worst.risk(), text, step, oldest);
  }

  private String describe(Replica replica) {
    return replica.equalAt() == 0
        ? String.format(Locale.ROOT, "The node %s has not been in sync yet.", replica.name())
        : String.format(
            Locale.ROOT,
            "The node %s was last in sync %s.",
            replica.name(),
            ago(replica.equalAt()));
  }

  private RecoveryCheck backup() {
    long time = saved.backupMs();
    String text = time == 0 ? "There is no backup." : "The last backup was made " + ago(time) + ".";
    if (isRecent(time)) {
      return RecoveryCheck.ok(Topic.BACKUP, text, time);
    }
    String step =
        "Run `parley backup --to DIR`. With the setting backup.directory, the node makes backups itself.";
    boolean isOnlyFact = time == 0 && saved.copyMs() == 0;
    return new RecoveryCheck(Topic.BACKUP, isOnlyFact ? lossRisk() : Risk.NOTE, text, step, time);
  }

  private RecoveryCheck copy() {
    long time = saved.copyMs();
    String text =
        time == 0
            ? "The backups are only on this machine, and would be lost with it."
            : "The last backup on another disk was made " + ago(time) + ".";
    if (isRecent(time)) {
      return RecoveryCheck.ok(Topic.COPY, text, time);
    }
    String step = "Copy the backups to another machine, and then run `parley backup --copied DIR`.";
    return new RecoveryCheck(Topic.COPY, lossRisk(), text, step, time);
  }

  private boolean isRecent(long backupMs) {
    return backupMs != 0 && isWithin(backupMs, OLD_BACKUP_MS);
  }

  /// Whether a time is recent. A far-future time is not: it comes from a wrong clock, and would
  /// never age.
  private boolean isWithin(long timeMs, long ageMs) {
    return Math.abs(nowMs - timeMs) < ageMs;
  }

  /// Rates the risk of data loss without an off-disk backup, when only another replica would
  /// survive a disk failure.
  private Risk lossRisk() {
    boolean hasReplica = replicas.stream().anyMatch(replica -> replica.risk() == Risk.OK);
    return roster == null || hasReplica ? Risk.NOTE : Risk.WARNING;
  }

  private RecoveryCheck rootKey() {
    long time = saved.rootKeySavedMs();
    if (time != 0) {
      String where = saved.hasRootKey() ? "" : " It is not on this node.";
      return RecoveryCheck.ok(
          Topic.ROOT_KEY, "The root key was saved " + ago(time) + "." + where, time);
    }
    if (!saved.hasRootKey() && replicas.isEmpty()) {
      return new RecoveryCheck(
          Topic.ROOT_KEY,
          Risk.NOTE,
          "No node has the root key. Unless you keep it elsewhere, it is lost.",
          "Keep at least two admins: without that key, nobody can replace the last one.",
          0);
    }
    if (!saved.hasRootKey()) {
      return RecoveryCheck.ok(
          Topic.ROOT_KEY,
          "The root key is not on this node, which cannot tell whether it was saved.",
          0);
    }
    return new RecoveryCheck(
        Topic.ROOT_KEY,
        Risk.WARNING,
        "The root key, which controls this network, has no safe copy. It is only on this machine and, in the clear, in its backups: whoever reads one can take over the network for good.",
        "Run `parley save-keys`, and print the text.",
        0);
  }

  private RecoveryCheck restore() {
    return new RecoveryCheck(
        Topic.RESTORE,
        Risk.NOTE,
        String.format(
            Locale.ROOT,
            "This node was restored from a backup that was made %s. Later joins, removals and messages"
                + " are undone until a node or a device that knows them has connected.",
            ago(saved.restoredMs())),
        "Ask the admins to open the web client: until then a removed person may be in again.",
        saved.restoredMs());
  }

  private RecoveryCheck version() {
    long time = node.releasedMs();
    String text =
        String.format(Locale.ROOT, "Version %s was released %s.", node.version(), ago(time));
    if (nowMs - time < OLD_VERSION_MS) {
      return RecoveryCheck.ok(Topic.VERSION, text, time);
    }
    boolean isUrgent = roster != null && nowMs - time > 2 * OLD_VERSION_MS;
    return new RecoveryCheck(
        Topic.VERSION,
        isUrgent ? Risk.WARNING : Risk.NOTE,
        text,
        "Upgrade: a newer version has the security fixes of Java and of the libraries.",
        time);
  }

  private String ago(long timeMs) {
    long minutes = TimeUnit.MILLISECONDS.toMinutes(nowMs - timeMs);
    if (minutes < 2) {
      return isWithin(timeMs, BEHIND_MS) ? "a moment ago" : "at a date in the future";
    }
    return (minutes < 120 ? minutes + " minutes" : HumanFormat.time(nowMs - timeMs)) + " ago";
  }
}
