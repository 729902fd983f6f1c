package dev.parley.node.roster;

import dev.parley.base.async.AsyncLoop;
import dev.parley.client.groups.Change;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.MemberCursor;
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
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes a user from the roster with the root key, as {@code parley network remove} does. Confined
 * to one Vert.x context.
 */
final class UserRemoval {

  private static final int PAGE = 100;

  private final LocalNode node;
  private final Hash network;
  private final OpWriter root;
  private final ReaderClient reader;

  UserRemoval(LocalNode node, Hash network, OpWriter root) {
    this.node = node;
    this.network = network;
    this.root = root;
    this.reader = new ReaderClient(node.vertx(), node.addresses(), 1);
  }

  Future<Void> remove(Address user, RosterStatus status) {
    // An application knows a user by the first key, which the user may have replaced since.
    Future<Set<Address>> successors =
        status == RosterStatus.FORMER ? successorsOf(user) : Future.succeededFuture(Set.of());
    return successors.compose(found -> {
      List<Address> keys = new ArrayList<>(found);
      keys.add(user);
      return AsyncLoop.forEach(keys, key -> removeIfListed(key, keys));
    });
  }

  private Future<Void> removeIfListed(Address key, List<Address> allKeys) {
    return reader
        .rosterStatuses(List.of(key))
        .map(List::getFirst)
        .compose(status ->
            !key.equals(root.address()) && (status.isPerson() || status == RosterStatus.WAITING)
                ? revokeLinks(key, allKeys)
                    .compose(revoked -> root.make(Change.remove(key, Role.MEMBER)))
                : Future.succeededFuture());
  }

  /** Revokes the links by which the user has joined, and could join again with a new key. */
  private Future<Void> revokeLinks(Address key, List<Address> allKeys) {
    // Combines both sources: a link lists only some of its joins, and the member list shows only
    // the add of the current role.
    return reader
        .ask(new Query.Members(root.address(), network, 1, MemberCursor.before(key)))
        .compose(page -> {
          Set<Address> addedBy = new HashSet<>();
          page.members().stream()
              .filter(member -> member.address().equals(key))
              .forEach(member -> addedBy.add(member.by()));
          return revokeLinks(addedBy, allKeys, null);
        });
  }

  private Future<Void> revokeLinks(
      Set<Address> addedBy, List<Address> keys, @Nullable Address after) {
    return reader
        .ask(new Query.Invitations(root.address(), network, PAGE, after))
        .compose(page -> {
          List<Invitation> used =
              page.invitations().stream()
                  .filter(link -> link.state() == Invitation.State.LIVE && !link.needsApproval())
                  .filter(link ->
                      addedBy.contains(link.address())
                          || !Collections.disjoint(link.joined(), keys))
                  .toList();
          Future<Void> done =
              AsyncLoop.forEach(used, link -> root.revoke(link.address(), joins -> {}));
          return page.next() == null
              ? done
              : done.compose(all -> revokeLinks(addedBy, keys, page.next()));
        });
  }

  private Future<Set<Address>> successorsOf(Address user) {
    Map<Hash, MemberOp> ops = new HashMap<>();
    return readOps(ops, null)
        .compose(read -> readLockOuts(ops, null))
        .compose(read ->
            node.vertx()
                .executeBlocking(
                    () -> KeyChanges.of(List.copyOf(ops.values())).followers(List.of(user))));
  }

  private Future<Void> readOps(Map<Hash, MemberOp> into, @Nullable Bytes after) {
    return reader
        .ask(new Query.GroupOps(root.address(), network, PAGE, after))
        .compose(page -> {
          page.ops().forEach(op -> into.put(op.key(), op));
          return page.hasMore() ? readOps(into, page.cursor()) : Future.succeededFuture();
        });
  }

  /** Reads the leaves that name a successor, some of which the list of ops may omit. */
  private Future<Void> readLockOuts(Map<Hash, MemberOp> into, @Nullable Address after) {
    return reader
        .rosterOps(new RosterQuery.Leaves(PAGE, after))
        .compose(ids -> reader.records(Domain.MEMBERS, ids))
        .compose(records -> {
          List<MemberOp> leaves = records.stream().map(MemberOp.class::cast).toList();
          leaves.forEach(leave -> into.put(leave.key(), leave));
          return leaves.stream()
              .map(MemberOp::author)
              .max(Comparator.naturalOrder())
              .map(last -> readLockOuts(into, last))
              .orElseGet(Future::succeededFuture);
        });
  }
}
