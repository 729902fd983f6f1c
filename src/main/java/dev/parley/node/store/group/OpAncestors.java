package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The ancestors of a new op, stored as a difference from the ancestors of the group's heads. The
/// op may have additional ones: limited ops that no admin has referenced, and ops outside the
/// trunk. For those that it lacks, see [UnseenOps].
final class OpAncestors {

  /// The maximum number of ancestors to read that are not reachable from the heads.
  private static final int MAX_UNCOVERED = 64;

  private final GroupRows rows;
  private final Hash chat;
  private final List<Hash> heads;
  private final List<Hash> named;

  /// The ancestors that are not reachable from the heads, in topological order.
  private final Map<Hash, OpPosition> uncovered = new LinkedHashMap<>();

  /// The ops at which the traversal stopped, because they are reachable from the heads.
  private final Map<Hash, OpPosition> covered = new HashMap<>();

  private final List<GroupOp> outside = new ArrayList<>();
  private int visited;
  private @Nullable Hash missing;
  private boolean hasSearchedUnseen;
  private @Nullable Set<Hash> unseen;

  OpAncestors(GroupRows rows, Hash chat, List<Hash> heads, List<Hash> named) {
    this.rows = rows;
    this.chat = chat;
    this.heads = heads;
    this.named = named;
    walk(named);
  }

  /// Traverses the ancestors of these ops. Returns false if one is missing, or the limit is
  /// exceeded.
  private boolean walk(List<Hash> ids) {
    return ids.stream().allMatch(id -> opPosition(id) != null || visit(id));
  }

  private boolean visit(Hash id) {
    OpPosition opPosition = rows.opPosition(chat, id);
    if (opPosition != null && opPosition.part() == OpPosition.Part.COVERED) {
      covered.put(id, opPosition);
      return true;
    }
    if (++visited > MAX_UNCOVERED) {
      return false;
    }
    if (opPosition != null && opPosition.isInTrunk()) {
      return walk(opPosition.prev()) && uncovered.put(id, opPosition) == null;
    }
    MemberOp stored = rows.op(chat, id);
    missing = stored == null ? id : rows.awaitedBy(chat, id);
    if (missing != null || !walk(requireNonNull(stored).prev())) {
      return false;
    }
    GroupOp op = GroupOp.of(stored);
    outside.add(op);
    uncovered.put(id, OpPosition.after(opPositions(op.prev()), op, OpPosition.Part.COVERED));
    return true;
  }

  private @Nullable OpPosition opPosition(Hash id) {
    return covered.getOrDefault(id, uncovered.get(id));
  }

  private List<OpPosition> opPositions(List<Hash> ids) {
    return ids.stream().map(this::opPosition).toList();
  }

  /// Returns an ancestor that the node is missing.
  @Nullable Hash missing() {
    return missing;
  }

  /// Whether the traversal exceeded its limit, which leaves all other results undefined.
  boolean isTooLarge() {
    return visited > MAX_UNCOVERED;
  }

  OpPosition positionOf(GroupOp op, OpPosition.Part part) {
    return OpPosition.after(opPositions(named), op, part);
  }

  Map<Hash, OpPosition> uncovered() {
    return uncovered;
  }

  /// The ancestors that are outside the trunk, each after its own ancestors.
  List<GroupOp> outside() {
    return outside;
  }

  /// Returns the ops that are reachable from the heads but not from the new op; null if the search
  /// exceeds its limit.
  @Nullable Set<Hash> unseen() {
    if (!hasSearchedUnseen) {
      unseen = UnseenOps.of(rows, chat, heads, covered.keySet());
      hasSearchedUnseen = true;
    }
    return unseen;
  }

  /// Whether a trunk op is known to be an ancestor. False is inconclusive if [#unseen] is null.
  boolean contains(Hash id) {
    return opPosition(id) != null || isCovered(id) && unseen() != null && !unseen().contains(id);
  }

  /// Whether an op is a head or an ancestor of one.
  boolean isCovered(Hash id) {
    OpPosition opPosition = rows.opPosition(chat, id);
    return opPosition != null && opPosition.part() == OpPosition.Part.COVERED;
  }
}
