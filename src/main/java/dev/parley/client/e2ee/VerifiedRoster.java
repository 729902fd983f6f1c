package dev.parley.client.e2ee;

import dev.parley.client.ParleyClient;
import dev.parley.client.Retries;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NotPrivateException;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Follows the signed ops of the roster, to know which keys are out. A device believes only the
 * roster of the first network that it has used: any node could make up another one. Thread-safe.
 */
final class VerifiedRoster {
  private static final long FRESH_MS = Duration.ofMinutes(1).toMillis();

  private final ParleyClient client;
  private final VerifiedGroups groups;
  private final GroupCache disk;

  /** The roster has a form for the network's own nodes, and one for all others. */
  private record Known(Hash network, VerifiedGroup group, Roster roster, Roster elsewhere) {

    Known(Hash network, VerifiedGroup group, Roster roster) {
      this(network, group, roster, roster.elsewhere());
    }
  }

  /** Null until the disk has been read. */
  private Known known;

  /** When the node was last asked; 0 if the roster has changed since. */
  private volatile long askedMs;

  /** Counts the calls of {@link #forget}, so that an older answer does not hide one. */
  private final AtomicLong changes = new AtomicLong();

  private volatile boolean isElsewhere;

  VerifiedRoster(ParleyClient client, VerifiedGroups groups, GroupCache disk) {
    this.client = client;
    this.groups = groups;
    this.disk = disk;
  }

  /** What this device knows. It asks no node, and blocks on the disk. */
  KeyChanges known() {
    return view().changes();
  }

  /** The same with the ops. It returns the same object until something changes. */
  Roster view() {
    Known now = load();
    return isElsewhere ? now.elsewhere() : now.roster();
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
  Future<Roster> forWriting() {
    return client
        .compute(this::view)
        .compose(
            view ->
                view.cursor() != null && askedMs != 0
                    ? Future.succeededFuture(view)
                    : find().compose(found -> client.compute(this::view)));
  }

  /** A roster that cannot be read must not end all chats, so messages no longer name its cursor. */
  private synchronized Void unfollow() {
    if (load().roster().cursor() != null) {
      known = new Known(known.network(), null, known.roster().at(null));
    }
    return null;
  }

  /**
   * The same, at most a minute old if the node answers. It never fails: a node that refuses could
   * as well withhold ops, and a flooded roster must not end all chats.
   */
  Future<KeyChanges> find() {
    boolean isFresh = Math.abs(client.nowMs() - askedMs) < FRESH_MS;
    return (isFresh ? Future.succeededFuture() : update().otherwiseEmpty())
        .compose(done -> client.compute(this::known));
  }

  /** Asks the node, and fails if it is not of this device's network. */
  Future<KeyChanges> read() {
    return update()
        .compose(
            done ->
                client.compute(
                    () -> {
                      if (isElsewhere && load().network() == null) {
                        throw new NotPrivateException();
                      } else if (isElsewhere) {
                        throw new UntrustedAnswerException(
                            "it is not of the network that this device has used first; keep a key file for each network");
                      }
                      return known();
                    }));
  }

  private Future<Void> update() {
    long startMs = client.nowMs();
    long before = changes.get();
    NetworkClient network = NetworkClient.of(client);
    return client
        .node()
        .compose(
            node -> node.isPrivate() ? network.find() : Future.succeededFuture(Optional.empty()))
        .compose(found -> client.compute(() -> found.map(Network::id).filter(this::isOwn)))
        .compose(
            own -> {
              isElsewhere = own.isEmpty();
              return own.isEmpty() ? Future.<Void>succeededFuture() : update(network, own.get());
            })
        .recover(
            failure ->
                Retries.isTemporary(failure)
                    ? Future.failedFuture(failure)
                    : client
                        .compute(this::unfollow)
                        .compose(done -> Future.<Void>failedFuture(failure)))
        .andThen(
            done -> {
              // After an outage, ask again at once: this may have been the moment of a lock-out.
              boolean isOutage = done.failed() && Retries.isTemporary(done.cause());
              askedMs = isOutage || changes.get() != before ? 0 : startMs;
            });
  }

  private boolean isOwn(Hash network) {
    Hash own = load().network();
    return own == null || own.equals(network);
  }

  private Future<Void> update(NetworkClient network, Hash id) {
    return network
        .leavesWithSuccessor(id)
        .compose(leaves -> groups.readWith(id, leaves))
        .compose(roster -> client.compute(() -> keep(id, roster)))
        .mapEmpty();
  }

  private synchronized Known keep(Hash id, VerifiedGroup roster) {
    List<MemberOp> ops = roster.history().ops();
    if (roster.kind() != ChatKind.NETWORK || !isOwn(id)) {
      throw new UntrustedAnswerException("its network id is not that of the roster");
    }
    if (known.network() == null) {
      disk.setNetwork(id);
    }
    if (known.group() != roster) {
      known = new Known(id, roster, Roster.of(ops, roster.state()).at(roster.history().cursor()));
    }
    return known;
  }

  /** Makes the next {@link #find} ask the node. */
  void forget() {
    changes.incrementAndGet();
    askedMs = 0;
  }
}
