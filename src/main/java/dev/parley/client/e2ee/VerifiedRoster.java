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

/**
 * Follows the signed ops of the roster, to know which keys are out. A device believes only the
 * roster of the first network that it has used: any node could make up another one. Thread-safe.
 */
final class VerifiedRoster {
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClientImpl client;
  private final VerifiedGroups groups;
  private final GroupCache disk;

  /** At a node of another network the roster has no cursor, but its removals still apply. */
  private record Known(
      @Nullable Hash network, @Nullable VerifiedGroup group, Roster roster, Roster elsewhere) {

    Known(@Nullable Hash network, @Nullable VerifiedGroup group, Roster roster) {
      this(network, group, roster, roster.at(null));
    }
  }

  /** Read from the disk on first use. */
  private @Nullable Known known;

  /** When the node was last asked; 0 if the roster has changed since. */
  private volatile long queriedMs;

  /** Counts the calls of {@link #forget}, so that an older answer does not hide one. */
  private final AtomicLong changes = new AtomicLong();

  private volatile boolean isElsewhere;

  VerifiedRoster(ParleyClientImpl client, VerifiedGroups groups, GroupCache disk) {
    this.client = client;
    this.groups = groups;
    this.disk = disk;
  }

  /** What this device knows. It asks no node. */
  KeyChanges known() {
    return view().changes();
  }

  /** The same with the ops. It returns the same object until something changes. */
  Roster view() {
    Known now = load();
    return isElsewhere ? now.elsewhere() : now.roster();
  }

  /** The id of this device's network. */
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

  /** The roster for a message whose conditions name its cursor, so that its age does not matter. */
  Roster forWriting() {
    if (view().cursor() == null || queriedMs == 0) {
      find();
    }
    applyStoredOps();
    return view();
  }

  /**
   * Applies the user's own ops and those of events, even if the node refuses to list the roster.
   */
  private synchronized void applyStoredOps() {
    Hash network = network();
    if (network != null
        && groups.known(network).ops().size() > requireNonNull(known).roster().ops().size()) {
      VerifiedGroup stored = groups.knownGroup(network);
      Roster roster = Roster.of(stored.history().ops(), stored.state());
      known = new Known(network, null, roster.at(known.roster().cursor()));
    }
  }

  /** A roster that cannot be read must not end all chats, so messages no longer name its cursor. */
  private synchronized void unfollow() {
    if (load().roster().cursor() != null) {
      known = new Known(requireNonNull(known).network(), null, known.roster().at(null));
    }
  }

  /**
   * What this device knows, at most a minute old if the node answers. It never fails: a node that
   * refuses could as well withhold ops, and a flooded roster must not end all chats.
   */
  KeyChanges find() {
    try {
      if (Math.abs(client.nowMs() - queriedMs) >= FRESH_MS) {
        update();
      }
    } catch (RuntimeException e) {
      // The last known roster serves.
    }
    return known();
  }

  /** Asks the node, and fails if it is not of this device's network. */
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
      // After an outage, ask again at once: this may have been the moment of a lock-out.
      queriedMs = isOutage || changes.get() != before ? 0 : startMs;
    }
  }

  private void download() {
    NetworkClient network = NetworkClient.of(client);
    Optional<Network> found =
        await(client.node()).isPrivate() ? await(network.find()) : Optional.empty();
    Hash id = found.map(Network::id).filter(this::isOwn).orElse(null);
    isElsewhere = id == null;
    if (id != null) {
      keep(id, groups.readWith(id, await(network.leavesWithSuccessor(id))));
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
      known = new Known(id, roster, Roster.of(ops, roster.state()).at(roster.history().cursor()));
    }
  }

  /** Makes the next {@link #find} ask the node. */
  void forget() {
    changes.incrementAndGet();
    queriedMs = 0;
  }
}
