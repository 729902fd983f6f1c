package dev.parley.node.roster;

import dev.parley.base.async.AsyncLoop;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.client.network.KeyChanges;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Removes one user from the roster with the root key, under all her keys. Confined to one Vert.x
/// context.
final class UserRemoval {

  private static final int PAGE = 100;
  private static final int ROUNDS = 3;

  /// @param own the key by which the application knows the user, and those that have replaced it
  /// @param links the links by which the user could come back
  private record Keys(List<Address> own, Set<Address> links) {}

  private final LocalNode node;
  private final Hash network;
  private final OpWriter root;
  private final ReaderClient reader;
  private final Map<Hash, MemberOp> ops = new HashMap<>();
  private @Nullable Bytes cursor;

  /// The user's keys and links; null if an op that could change them has been read since.
  private @Nullable Keys resolved;

  UserRemoval(LocalNode node, Hash network, OpWriter root) {
    this.node = node;
    this.network = network;
    this.root = root;
    this.reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  /// Removes the user's keys until none is left, since a hostile user can race a removal with
  /// another replacement of her key.
  Future<Void> remove(Address user) {
    return remove(user, ROUNDS);
  }

  private Future<Void> remove(Address user, int rounds) {
    return readOps()
        .compose(_ -> readLockOuts(null))
        .compose(_ ->
            resolved != null
                ? Future.succeededFuture(resolved)
                : node.vertx().executeBlocking(() -> keysOf(user)))
        .compose(keys -> {
          resolved = keys;
          return revokeLinks(keys.links()).compose(_ -> listed(keys.own()));
        })
        .compose(listed -> {
          if (listed.isEmpty()) {
            return Future.succeededFuture();
          }
          if (rounds == 0) {
            throw new RefusedException(
                RefusedException.Reason.CONFLICT,
                listed.getFirst() + " is still in the network: try again");
          }
          return AsyncLoop.forEach(listed, key -> root.make(Change.remove(key, Role.MEMBER)))
              .compose(_ -> remove(user, rounds - 1));
        });
  }

  private Keys keysOf(Address user) {
    KeyChanges changes = KeyChanges.of(List.copyOf(ops.values()));
    return new Keys(
        changes.withFollowers(List.of(user)).filter(key -> !key.equals(root.address())).toList(),
        changes.linksKnownTo(user));
  }

  /// Returns those of the keys that are members, or wait for approval.
  private Future<List<Address>> listed(List<Address> keys) {
    return reader
        .rosterStatuses(keys)
        .map(statuses ->
            IntStream.range(0, keys.size())
                .filter(i -> statuses.get(i).isPerson() || statuses.get(i) == RosterStatus.WAITING)
                .mapToObj(keys::get)
                .toList());
  }

  /// Revokes the links by which the user could come back with a new key.
  private Future<Void> revokeLinks(Set<Address> links) {
    return root.forEachLink(
        link ->
            links.contains(link.address())
                && link.state() == Invitation.State.LIVE
                && !link.needsApproval(),
        link -> root.revoke(link.address(), _ -> {}));
  }

  /// Keeps an op. A removal by the root key, such as those of the last round, gives the user no new
  /// key or link, so it is no reason to resolve the roster again.
  private void keep(MemberOp op) {
    boolean isRemovalByRoot = op.type() == OpType.REMOVE && op.author().equals(root.address());
    if (ops.put(op.key(), op) == null && !isRemovalByRoot) {
      resolved = null;
    }
  }

  /// Reads the ops that are new since the last round.
  private Future<Void> readOps() {
    return reader
        .ask(new Query.GroupOps(root.address(), network, PAGE, cursor))
        .compose(page -> {
          page.ops().forEach(this::keep);
          cursor = page.cursor();
          return page.hasMore() ? readOps() : Future.succeededFuture();
        });
  }

  /// Reads the leaves that name a successor, some of which the list of ops may omit.
  private Future<Void> readLockOuts(@Nullable Address after) {
    return reader
        .rosterOps(new RosterQuery.Leaves(PAGE, after))
        .compose(ids -> reader.records(Domain.MEMBERS, ids))
        .compose(records -> {
          List<MemberOp> leaves = records.stream().map(MemberOp.class::cast).toList();
          leaves.forEach(this::keep);
          return leaves.stream()
              .map(MemberOp::author)
              .max(Comparator.naturalOrder())
              .map(this::readLockOuts)
              .orElseGet(Future::succeededFuture);
        });
  }
}
