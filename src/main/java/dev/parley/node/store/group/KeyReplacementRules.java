package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Consent;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupOp;
import java.util.Set;

/// The rules for a client's roster ops that retire a key, or admit its successor.
final class KeyReplacementRules {

  private final GroupRows rows;
  private final RosterRows roster;
  private final Hash chat;

  KeyReplacementRules(GroupRows rows, RosterRows roster) {
    this.rows = rows;
    this.roster = roster;
    this.chat = requireNonNull(roster.id());
  }

  /// Checks a lock-out or a replacement link, and accepts any other op.
  Verdict checkRetirement(GroupOp op) {
    if (op.isLockOut()) {
      // Nothing about the successor's standing may delay a lock-out.
      return rejectIf(!Consent.isInLeave(chat, op), Refusal.NO_CONSENT);
    }
    Address old = op.replaces();
    if (old == null) {
      return accepted();
    }
    boolean isStillIn = roster.statusOf(old).isPerson() && !old.equals(op.author());
    return rejectIf(isStillIn, Refusal.KEY_IN_USE)
        .and(() -> rejectIf(!wasMember(old), Refusal.NOT_FOUND));
  }

  /// Rejects an admin's add of a key that has retired itself, which nothing can undo.
  Verdict checkAdd(GroupOp op) {
    return rejectIf(
        op.isAdd() && !roster.retired().leavesOf(op.target()).isEmpty(), Refusal.KEY_RETIRED);
  }

  /// Checks a join against the link that it references. A key that a lock-out has named holds the
  /// old key's closed groups, and may be a thief's. So only a replacement link admits it.
  Verdict checkJoin(GroupOp join) {
    Address old = GroupOp.of(requireNonNull(rows.op(chat, join.prev().getFirst()))).replaces();
    if (old != null && !Consent.isInJoin(chat, old, join)) {
      return rejected(Refusal.NO_CONSENT);
    }
    Set<Address> namers =
        wasMember(join.target()) ? Set.of() : roster.retired().namersOf(join.target());
    boolean isPermitted = namers.isEmpty() || old != null && namers.contains(old);
    return rejectIf(!isPermitted, Refusal.NEWCOMER_REMOVED);
  }

  private boolean wasMember(Address key) {
    return !rows.member(chat, key).equals(MemberRow.STRANGER);
  }
}
