package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An Add that made a key an invitation or a node, with its usage and revocation state.
///
/// @param key the op's target
/// @param inviter the member on whose behalf an admin signed this invitation
/// @param expires in Unix milliseconds, or [#NO_LIMIT]
/// @param uses the maximum number of joins, or [#NO_LIMIT]
/// @param group for an invitation in a roster, the group that the link leads to
/// @param from the time at which the Add took effect
/// @param until the time at which another op revoked it, [Grant#OPEN] if none did
/// @param ended whether it has a terminator. If the key only removed itself, its ops stay
///   authorized
/// @param used the number of limited ops that it authorizes
/// @param lastUsed the time of the latest of them, 0 if there is none
public record LimitedAdd(
    Seniority seniority,
    Address key,
    Role role,
    Address author,
    @Nullable Address inviter,
    long expires,
    long uses,
    boolean forNodes,
    @Nullable Hash group,
    long from,
    long until,
    boolean ended,
    int used,
    long lastUsed) {

  public static final long NO_LIMIT = Long.MAX_VALUE;

  /// Returns the initial state for an op; null unless it is an Add in a limited role that this kind
  /// of chat supports.
  public static @Nullable LimitedAdd of(GroupOp op, ChatKind chat, Seniority seniority, long from) {
    boolean isRoster = chat == ChatKind.NETWORK;
    boolean isLimited = op.role() == Role.INVITATION || isRoster && op.role() == Role.NODE;
    if (op.type() != OpType.ADD || !isLimited) {
      return null;
    }
    Terms terms = op.role() == Role.INVITATION ? op.terms() : Terms.NONE;
    Terms ofRoster = isRoster ? terms : Terms.NONE;
    return new LimitedAdd(
        seniority,
        op.target(),
        op.role(),
        op.author(),
        ofRoster.address(Term.INVITER),
        terms.number(Term.EXPIRES).orElse(NO_LIMIT),
        terms.number(Term.USES).orElse(NO_LIMIT),
        ofRoster.has(Term.FOR_NODES),
        ofRoster.id(Term.GROUP),
        from,
        Grant.OPEN,
        false,
        0,
        0);
  }

  public Hash id() {
    return seniority.op();
  }

  public boolean isOpen() {
    return until == Grant.OPEN;
  }

  /// Returns the user who requested the invitation: its inviter, or else its author.
  public Address maker() {
    return inviter == null ? author : inviter;
  }

  /// Returns the users whose removal terminates this Add, apart from its own key.
  public Set<Address> makers() {
    return role == Role.INVITATION ? Set.copyOf(List.of(author, maker())) : Set.of();
  }

  /// Whether an op is a join that this invitation permits: it is signed by the invitation's key,
  /// and has this Add as its only parent. An Add in the role node permits no op.
  public boolean permits(GroupOp op) {
    return role == Role.INVITATION
        && op.type() == OpType.ADD
        && op.role() == (forNodes ? Role.NODE : Role.MEMBER)
        && op.author().equals(key)
        && !op.target().equals(key)
        && op.prev().equals(List.of(id()));
  }

  /// Whether an op removes this invitation or node.
  public boolean isRemovedBy(GroupOp op) {
    return op.type() == OpType.REMOVE && op.role() == role && op.target().equals(key);
  }

  /// Whether an op terminates this Add, given that it is an admin's op and descends from the Add.
  public boolean isTerminatedBy(GroupOp op) {
    boolean removesMaker =
        op.type() == OpType.REMOVE
            && op.role() != Role.INVITATION
            && makers().contains(op.target());
    boolean demotesAuthor =
        role == Role.INVITATION
            && op.isAdd()
            && op.role() == Role.MEMBER
            && op.target().equals(author);
    return isRemovedBy(op) || removesMaker || demotesAuthor;
  }

  /// This Add, revoked at `time` unless it was revoked earlier.
  public LimitedAdd revokedAt(long time, boolean byAnEnd) {
    return with(Math.min(until, Math.max(from, time)), ended || byAnEnd, used, lastUsed);
  }

  /// Returns a copy with one more use recorded.
  public LimitedAdd usedAt(long time) {
    return with(until, ended, used + 1, Math.max(lastUsed, time));
  }

  private LimitedAdd with(long until, boolean ended, int used, long lastUsed) {
    return new LimitedAdd(
        seniority, key, role, author, inviter, expires, uses, forNodes, group, from, until, ended,
        used, lastUsed);
  }
}
