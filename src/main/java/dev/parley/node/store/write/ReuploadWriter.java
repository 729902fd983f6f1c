package dev.parley.node.store.write;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.group.MemberWrites;
import dev.parley.node.store.group.ReuploadPermissions;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.DirectiveRows;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Verdict;
import dev.parley.node.store.rows.Visibility;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;

/// Applies the ops and messages that a device re-uploads in one request. Each is checked like a
/// client's record, and then stored like a peer's. A message must be the caller's own, or an
/// erasure.
final class ReuploadWriter {

  /// The maximum age, by signed time, of a re-uploaded message.
  static final long MAX_AGE_MS = 30 * Hlc.DAY_MS;

  private final RecordWrites writes;
  private final MemberWrites members;
  private final Database database;
  private final Batch batch;
  private final GroupRows groups;
  private final ClientQuotas limits;
  private final ReuploadPermissions permissions;
  private final Address caller;
  private final Predicate<SignedRecord> fits;
  private final Map<Hash, Outcome> outcomes = new HashMap<>();

  ReuploadWriter(
      RecordWrites writes,
      Database database,
      Batch batch,
      ClientQuotas limits,
      Address caller,
      Predicate<SignedRecord> fits) {
    this.writes = writes;
    this.members = writes.groups();
    this.database = database;
    this.batch = batch;
    this.groups = new GroupRows(database);
    this.limits = limits;
    this.permissions = new ReuploadPermissions(database, caller);
    this.caller = caller;
    this.fits = fits;
  }

  List<Outcome> apply(List<SignedRecord> records, FaultIsolation isolation)
      throws RocksDBException {
    for (SignedRecord record : records) {
      if (!outcomes.containsKey(record.key())) {
        outcomes.put(record.key(), isolation.alone(record, () -> outcomeOf(record)));
      }
    }
    return records.stream().map(record -> outcomes.get(record.key())).toList();
  }

  private Outcome outcomeOf(SignedRecord record) throws RocksDBException {
    Verdict verdict = writes.checkReupload(record);
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    if (seen != null && !verdict.isRejectedAs(Refusal.PURGED)) {
      return ifInEffect(record, Outcome.known(record.key(), IndexEntry.of(seen).hlc()));
    }
    return verdict
        .and(() -> rejectIf(!fits.test(record), Refusal.DISK_FULL))
        .outcome(
            record.key(),
            () -> record instanceof MemberOp op ? apply(op) : apply((Message) record));
  }

  /// Replaces a stored op's outcome with a refusal while its group awaits a replay, since the op
  /// has no effect yet.
  private Outcome ifInEffect(SignedRecord record, Outcome outcome) {
    return record instanceof MemberOp op
            && members.checkRowsCurrent(op.chat()).isRejectedAs(Refusal.GROUP_BUSY)
        ? Outcome.refused(op.key(), Refusal.GROUP_BUSY)
        : outcome;
  }

  private Outcome apply(Message message) throws RocksDBException {
    return rejectIf(DirectiveRows.isErased(database, message), Refusal.ERASED)
        .and(() -> rejectIf(!permissions.isInNetwork(caller), Refusal.NOT_INVITED))
        .and(() -> message.author().equals(caller) ? checkOwn(message) : checkOthers(message))
        .and(() -> limits.check(message, caller))
        .outcome(message.key(), () -> writes.apply(message, Source.REPLICA));
  }

  private Verdict checkOwn(Message message) {
    return message.kind() == ChatKind.DM
        ? accepted()
        : groups.authorize(message.chat(), message.kind(), caller, permissionFor(message));
  }

  /// An admin re-uploads the erasures of her group's members, who may have left since.
  private Verdict checkOthers(Message erasure) {
    return rejectIf(!permissions.isCallerAdmin(erasure.chat()), Refusal.NOT_ADMIN)
        .and(() -> rejectIf(!Visibility.isVisible(database, erasure), Refusal.NOT_MEMBER));
  }

  /// Returns the permission that a re-uploaded message requires. One that would appear as a channel
  /// admin's post needs a current admin.
  private BiPredicate<Group, Role> permissionFor(Message message) {
    boolean isErasure = !message.directive().erases().isEmpty();
    return isErasure || Visibility.isResponse(database, message) ? Group::maySend : Group::mayWrite;
  }

  /// Stores an op together with the held ops that it vouches for, or none of them.
  private Outcome apply(MemberOp op) throws RocksDBException {
    List<MemberOp> ancestors = new ArrayList<>();
    Verdict verdict = members.checkRowsCurrent(op.chat()).and(() -> authorize(op, ancestors));
    for (MemberOp earlier : ancestors) {
      verdict = verdict.and(() -> limits.check(earlier, caller));
    }
    return verdict.outcome(op.key(), () -> storeAfter(ancestors, op));
  }

  private Outcome storeAfter(List<MemberOp> ancestors, MemberOp op) throws RocksDBException {
    for (MemberOp earlier : ancestors) {
      outcomes.put(earlier.key(), store(earlier));
    }
    return store(op);
  }

  /// @param ancestors receives the buffered ops that must be stored before the op
  private Verdict authorize(MemberOp op, List<MemberOp> ancestors) throws RocksDBException {
    if (op.type() == OpType.CREATE) {
      return permissions.checkCreate(op).and(() -> limits.check(op, caller));
    }
    if (groups.row(op.chat()) == null) {
      return rejected(Refusal.STALE_PREV);
    }
    if (permissions.isLimited(op)) {
      return authorizeJoin(op);
    }
    return rejectIf(isPostdatedResignation(op), Refusal.STALE)
        .and(() -> permissions.precheck(op))
        // Charge the caller before traversing the op's ancestors, whatever the result.
        .and(() -> limits.check(op, caller))
        .and(() -> checkAuthority(op, ancestors))
        .and(() -> permissions.checkRetirement(op));
  }

  private Verdict authorizeJoin(MemberOp join) throws RocksDBException {
    boolean isVouchedFor =
        permissions.isCallerAdmin(join.chat()) && !permissions.isUnauthorized(join);
    Verdict verdict =
        rejectIf(!isVouchedFor, Refusal.NOT_ADMIN)
            .and(() -> permissions.checkJoin(join))
            .and(() -> limits.check(join, caller));
    if (!verdict.isAccepted()) {
      // An admin's op may still need the join as an ancestor.
      permissions.buffer(join);
    }
    return verdict;
  }

  private Verdict checkAuthority(MemberOp op, List<MemberOp> ancestors) {
    if (!permissions.isAuthorizedByAdmin(op)) {
      boolean isEffective = permissions.revokesOwnAdd(op) || permissions.locksOutFormerMember(op);
      return rejectIf(!isEffective, Refusal.STALE_PREV);
    }
    ancestors.addAll(permissions.bufferedParents(op));
    return permissions.checkLimitedOps(op.chat(), ancestors);
  }

  /// Whether a group's admin leaves or steps down with a date in the future, until which his
  /// deletes would count, or anybody leaves the network so, which would postpone a retirement.
  /// Another admin may re-upload that op, since her own ops can descend from it.
  private boolean isPostdatedResignation(MemberOp op) {
    boolean isVouchedFor = !caller.equals(op.author()) && permissions.isCallerAdmin(op.chat());
    return GroupOp.of(op).isGivingUp()
        && (op.kind() == ChatKind.NETWORK || groups.role(op.chat(), op.author()) == Role.ADMIN)
        && writes.isAhead(op)
        && !isVouchedFor;
  }

  /// Stores an op and flushes the batch, since later records may depend on it.
  private Outcome store(MemberOp op) throws RocksDBException {
    long scanned = members.scannedRows();
    Outcome outcome = writes.apply(op, Source.REPLICA);
    batch.write();
    limits.chargeWork(op, caller, members.scannedRows() - scanned);
    permissions.unbuffer(op);
    return ifInEffect(op, outcome);
  }
}
