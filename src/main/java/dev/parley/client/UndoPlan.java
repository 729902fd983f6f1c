package dev.parley.client;

import dev.parley.client.GroupClient.Undo;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the ops that the removal of an admin must reference, so that it reverts all of the admin's
 * changes and nothing else.
 */
final class UndoPlan {

  private final SignedRequests requests;
  private final Address admin;

  /** All ops of the group, in topological order: each op comes after the ops it references. */
  private final List<MemberOp> ops;

  /** The ops to keep, even if the admin made them or they descend from the admin's ops. */
  private final Set<Hash> kept = new HashSet<>();

  UndoPlan(SignedRequests requests, Address admin, List<MemberOp> ops) {
    this.requests = requests;
    this.admin = admin;
    this.ops = ops;
  }

  /** Signs the removal. */
  Future<Undo> sign() {
    GroupState before = GroupState.of(ops);
    if (before.group() == null) {
      throw new UntrustedAnswerException("it lacks the op that created the group");
    }
    return sign(before);
  }

  private Future<Undo> sign(GroupState before) {
    Hash chat = ops.get(0).chat();
    ChatKind kind = before.group().kind();
    List<Hash> prev = newestWithoutAdmin(before.counting());
    return requests
        .sign(
            signed ->
                MemberOp.of(
                    chat, admin, OpType.REMOVE, Role.MEMBER, kind, Bytes.EMPTY, "", prev, signed))
        .compose(
            removal -> {
              GroupState after = with(removal);
              // An admin who was removed and added again stays unless the removal references that
              // add.
              return after.membership(admin).isMember() && keepAdds(after)
                  ? sign(before)
                  : Future.succeededFuture(new Undo(removal, before, after));
            });
  }

  private GroupState with(MemberOp next) {
    List<MemberOp> all = new ArrayList<>(ops);
    all.add(next);
    return GroupState.of(all);
  }

  /** Keeps the effective ops that add the admin, and their ancestors; false if none is new. */
  private boolean keepAdds(GroupState state) {
    int before = kept.size();
    for (int i = ops.size() - 1; i >= 0; i--) {
      MemberOp op = ops.get(i);
      boolean isAdd = op.type() == OpType.ADD && op.target().equals(admin);
      if (isAdd && state.counting().contains(op.key())) {
        kept.add(op.key());
      }
      if (kept.contains(op.key())) {
        kept.addAll(op.prev());
      }
    }
    return kept.size() > before;
  }

  /** The newest effective ops that do not descend from an op of the admin, except for kept ops. */
  private List<Hash> newestWithoutAdmin(Set<Hash> counting) {
    Set<Hash> excluded = new HashSet<>();
    Set<Hash> heads = new TreeSet<>();
    for (MemberOp op : ops) {
      boolean isByAdmin =
          op.author().equals(admin) || op.prev().stream().anyMatch(excluded::contains);
      if (isByAdmin && !kept.contains(op.key())) {
        excluded.add(op.key());
      } else if (counting.contains(op.key())) {
        op.prev().forEach(heads::remove);
        heads.add(op.key());
      }
    }
    return heads.stream().limit(Limits.PREV_OPS).toList();
  }
}
