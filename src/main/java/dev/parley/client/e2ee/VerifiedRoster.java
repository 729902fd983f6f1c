package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.Retries;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NotPrivateException;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Follows the roster's signed ops, to know which keys have been removed or retired. A device pins
/// the roster of the first network that it uses (trust on first use), since any node could invent
/// another. Thread-safe.
final class VerifiedRoster {
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClientImpl client;
  private final VerifiedGroups groups;
  private final GroupCache disk;

  /// The cached roster. At a node of another network it has no cursor, but its removals still
  /// apply.
  private record Known(
      @Nullable Hash network, @Nullable VerifiedGroup group, Roster roster, Roster elsewhere) {

    Known(@Nullable Hash network, @Nullable VerifiedGroup group, Roster roster) {
      this(network, group, roster, roster.at(null));
    }
  }

  /// The cached roster, loaded lazily from disk.
  private @Nullable Known known;

  /// When the roster was last fetched; 0 if it has been invalidated since.
  private volatile long queriedMs;

  /// Counts the invalidations, so that a response that was already in flight does not mask one.
  private final AtomicLong changes = new AtomicLong();

  private volatile boolean isElsewhere;

  /// Why an op of the last download could not be applied; null if all were.
  private volatile @Nullable UntrustedResponseException opFailure;

  VerifiedRoster(ParleyClientImpl client, VerifiedGroups groups, GroupCache disk) {
    this.client = client;
    this.groups = groups;
    this.disk = disk;
  }

  /// Returns the locally known removals and key changes, without a request.
  KeyChanges known() {
    return view().changes();
  }

  /// Returns the locally known roster. The same instance is returned until it changes.
  Roster view() {
    Known now = load();
    return isElsewhere ? now.elsewhere() : now.roster();
  }

  @Nullable Hash network() {
    return load().network();
  }

  private synchronized Known load() {
    if (known == null) {
      Hash network = disk.network();
      List<MemberOp> ops = network == null ? List.of() : disk.read(network).ops();
      known = new Known(network, null, Roster.of(ops, GroupState.of(ops)));
    }
    return known;
  }

  /// Returns the roster for sending. A stale copy is fine, since its cursor becomes a precondition
  /// of the send. Fails while an op cannot be applied, since that may be a removal.
  Roster forWriting() {
    if (opFailure != null) {
      forget();
    }
    if (view().cursor() == null || queriedMs == 0) {
      find();
    }
    UntrustedResponseException failure = opFailure;
    if (failure != null) {
      throw failure;
    }
    applyStoredOps();
    return view();
  }

  /// Returns the roster for displaying messages, including the ops of events. Makes no request.
  Roster forReading() {
    Hash network = network();
    if (network != null && groups.isInMemory(network)) {
      applyStoredOps();
    }
    return view();
  }

  /// Applies the user's own ops and those of events, even if the node refuses to list the roster.
  private synchronized void applyStoredOps() {
    Hash network = network();
    if (network != null
        && groups.known(network).ops().size() > requireNonNull(known).roster().ops().size()) {
      VerifiedGroup stored = groups.knownGroup(network);
      Roster roster = Roster.of(stored.history().ops(), stored.state());
      known = new Known(network, null, roster.at(known.roster().cursor()));
    }
  }

  /// Drops the roster cursor from the preconditions of sends, so that an unreadable roster does not
  /// block all chats.
  private synchronized void unfollow() {
    if (load().roster().cursor() != null) {
      known = new Known(requireNonNull(known).network(), null, known.roster().at(null));
    }
  }

  /// Returns the removals and key changes, refreshed after a minute. Falls back to the cache on
  /// failure: a node could withhold ops anyway, and a flooded roster must not block all chats.
  KeyChanges find() {
    try {
      if (Math.abs(client.nowMs() - queriedMs) >= FRESH_MS) {
        update();
      }
    } catch (RuntimeException _) {
      // Falls back to the last known roster.
    }
    return known();
  }

  /// Fetches the roster, and fails if the node does not belong to this device's network.
  KeyChanges read() {
    update();
    if (isElsewhere && network() == null) {
      throw new NotPrivateException();
    } else if (isElsewhere) {
      throw new UntrustedResponseException(
          "it is not of the network that this device has used first; keep a key file for each network");
    }
    return known();
  }

  private void update() {
    long startMs = client.nowMs();
    long before = changes.get();
    boolean isOutage = false;
    try {
      download();
    } catch (RuntimeException e) {
      isOutage = Retries.isTemporary(e);
      if (!isOutage) {
        unfollow();
      }
      throw e;
    } finally {
      // After an outage the next call fetches again, since a lock-out may have happened meanwhile.
      queriedMs = isOutage || changes.get() != before ? 0 : startMs;
    }
  }

  private void download() {
    NetworkClient network = NetworkClient.of(client);
    Optional<Network> found =
        await(client.node()).isPrivate() ? await(network.find()) : Optional.empty();
    Hash id = found.map(Network::id).filter(this::isOwn).orElse(null);
    isElsewhere = id == null;
    if (id == null) {
      return;
    }
    try {
      keep(id, groups.readWith(id, await(network.leavesWithSuccessor(id))));
    } finally {
      opFailure = groups.failureOf(id);
    }
  }

  private boolean isOwn(Hash network) {
    Hash own = network();
    return own == null || own.equals(network);
  }

  private synchronized void keep(Hash id, VerifiedGroup roster) {
    List<MemberOp> ops = roster.history().ops();
    if (roster.kind() != ChatKind.NETWORK || !isOwn(id)) {
      throw new UntrustedResponseException("its network id is not that of the roster");
    }
    if (requireNonNull(known).network() == null) {
      disk.setNetwork(id);
    }
    if (known.group() != roster) {
      Roster resolved = groups.applying(id, () -> Roster.of(ops, roster.state()));
      known = new Known(id, roster, resolved.at(roster.history().cursor()));
    }
  }

  /// Invalidates the cached roster, so that the next [#find] queries the node.
  void forget() {
    changes.incrementAndGet();
    queriedMs = 0;
  }
}
