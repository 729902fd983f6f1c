package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Invitation;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The roster ops received from one peer that is not admitted yet. Only ops of current admins and
/// their ancestors are stored, so a stranger cannot inject ops. The others are buffered in memory
/// until an admin's op references them.
final class GuestOps {

  /// The capacity of the op buffer; on overflow, the oldest op is dropped. An honest node needs a
  /// few dozen.
  private static final int MAX_WAITING = 1_024;

  private final Hash network;
  private final @Nullable Address guest;
  private final RosterStore store;
  private final RecordVerifier verifier;

  /// The buffered ops, in the order received.
  private final Map<Hash, MemberOp> waiting = new LinkedHashMap<>();

  /// @param guest the peer's address; null if the peer's key cannot be a node's
  GuestOps(Hash network, @Nullable Address guest, RosterStore store, RecordVerifier verifier) {
    this.network = network;
    this.guest = guest;
    this.store = store;
    this.verifier = verifier;
  }

  /// Buffers a peer's roster ops, and stores those that are allowed. Returns whether any was new.
  /// Fails for a forged op, or one of another group.
  Future<Boolean> take(List<byte[]> encoded) {
    return verifier
        .workers()
        .run(() -> encoded.stream().map(this::decode).toList())
        .compose(this::add);
  }

  private MemberOp decode(byte[] encoded) {
    MemberOp op = (MemberOp) RecordCodec.decode(Domain.MEMBERS, encoded);
    if (!op.chat().equals(network)) {
      throw new MalformedException("ops", "must belong to the roster");
    }
    return op;
  }

  private Future<Boolean> add(List<MemberOp> ops) {
    ops.forEach(op -> waiting.put(op.key(), op));
    while (waiting.size() > MAX_WAITING) {
      waiting.remove(waiting.keySet().iterator().next());
    }
    return store
        .ops(new RosterQuery.InTrunk(ops.stream().map(MemberOp::key).toList()))
        .compose(known -> {
          known.forEach(waiting::remove);
          return storeAllowed(false);
        });
  }

  /// Stores buffered ops until a fixed point, since each round may appoint further admins.
  private Future<Boolean> storeAllowed(boolean anyNew) {
    return ofAdmins()
        .compose(ops -> ops.isEmpty() ? ownJoin() : Future.succeededFuture(ops))
        .compose(this::storeWithAncestors)
        .compose(isNew -> isNew ? storeAllowed(true) : Future.succeededFuture(anyNew));
  }

  /// Selects the buffered ops of current admins, and the create op, from whose author the network
  /// id derives.
  private Future<List<MemberOp>> ofAdmins() {
    List<Address> authors = waiting.values().stream().map(MemberOp::author).distinct().toList();
    return store
        .rosterStatuses(authors)
        .map(rosterStatuses -> {
          Set<Address> admins = new HashSet<>();
          IntStream.range(0, authors.size())
              .filter(i -> rosterStatuses.get(i) == RosterStatus.ADMIN)
              .forEach(i -> admins.add(authors.get(i)));
          return waiting.values().stream()
              .filter(op -> op.type() == OpType.CREATE || admins.contains(op.author()))
              .toList();
        });
  }

  /// Returns the op by which the unadmitted peer has joined as a node, if its invitation is valid
  /// here. No admin's op descends from it until the invitation is revoked.
  private Future<List<MemberOp>> ownJoin() {
    MemberOp join = waiting.values().stream().filter(this::addsGuest).findFirst().orElse(null);
    if (join == null) {
      return Future.succeededFuture(List.of());
    }
    return store
        .<Invitation.Offer>query(new Query.InvitationOf(join.author(), null))
        .compose(offer ->
            store
                .rosterStatuses(List.of(guest))
                .map(found -> found.getFirst() == RosterStatus.STRANGER && permits(offer, join)))
        .map(allowed -> allowed ? List.of(join) : List.of());
  }

  private boolean addsGuest(MemberOp op) {
    return op.type() == OpType.ADD && op.role() == Role.NODE && op.target().equals(guest);
  }

  private static boolean permits(Invitation.Offer offer, MemberOp join) {
    Invitation link = offer.network() == null ? null : offer.network().invitation();
    return link != null
        && link.forNodes()
        && link.state() == Invitation.State.LIVE
        && join.prev().equals(List.of(link.op()));
  }

  private Future<Boolean> storeWithAncestors(List<MemberOp> allowed) {
    if (allowed.isEmpty()) {
      return Future.succeededFuture(false);
    }
    Map<Hash, MemberOp> chosen = withAncestors(allowed);
    List<Hash> order = waiting.keySet().stream().filter(chosen::containsKey).toList();
    order.forEach(waiting::remove);
    return verifier
        .workers()
        .run(() -> verify(chosen.values()))
        .compose(verified -> verifier.store(order.stream().map(verified::get).toList()))
        .map(outcomes -> outcomes.stream().anyMatch(one -> one.status() == Outcome.Status.STORED));
  }

  /// Returns the given ops, followed by their buffered ancestors.
  private Map<Hash, MemberOp> withAncestors(List<MemberOp> ops) {
    Map<Hash, MemberOp> found = new LinkedHashMap<>();
    Deque<MemberOp> next = new ArrayDeque<>(ops);
    while (!next.isEmpty()) {
      MemberOp op = next.remove();
      if (found.putIfAbsent(op.key(), op) == null) {
        op.prev().stream().map(waiting::get).filter(Objects::nonNull).forEach(next::add);
      }
    }
    return found;
  }

  /// Verifies ops, and stops at the first invalid one, so that a forger costs only one failed
  /// signature check.
  private Map<Hash, RecordVerifier.Verified> verify(Collection<MemberOp> ops) {
    Map<Hash, RecordVerifier.Verified> verified = new HashMap<>();
    for (MemberOp op : ops) {
      RecordVerifier.Verified one = verifier.verify(List.of(op)).getFirst();
      if (one.verdict() != RecordVerifier.Verdict.VALID) {
        throw new MalformedException("ops", "are forged, or ahead of this node's clock");
      }
      verified.put(op.key(), one);
    }
    return verified;
  }
}
