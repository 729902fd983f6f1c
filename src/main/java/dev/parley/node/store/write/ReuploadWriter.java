package dev.parley.node.store.write;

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
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Applies the ops and messages that a device re-uploads in one request. Each is checked like a
 * client's record, and then stored like a peer's. A message must be the caller's own, or an
 * erasure.
 */
final class ReuploadWriter {

  /** The maximum age, by signed time, of a re-uploaded message. */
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
    Outcome settled = ifSettled(record);
    if (settled != null) {
      return settled;
    }
    return record instanceof MemberOp op ? apply(op) : apply((Message) record);
  }

  /**
   * Returns the outcome of a duplicate, or of a record that is rejected whoever sends it; otherwise
   * null.
   */
  private @Nullable Outcome ifSettled(SignedRecord record) throws RocksDBException {
    Refusal refusal = writes.refusalOfReupload(record);
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    if (seen != null && refusal != Refusal.PURGED) {
      return ifInEffect(record, Outcome.known(record.key(), IndexEntry.of(seen).hlc()));
    }
    if (refusal == null && !fits.test(record)) {
      refusal = Refusal.DISK_FULL;
    }
    return refusal == null ? null : Outcome.refused(record.key(), refusal);
  }

  /**
   * Replaces a stored op's outcome with a refusal while its group awaits a replay, since the op has
   * no effect yet.
   */
  private Outcome ifInEffect(SignedRecord record, Outcome outcome) {
    return record instanceof MemberOp op && members.lag(op.chat()) == Refusal.GROUP_BUSY
        ? Outcome.refused(op.key(), Refusal.GROUP_BUSY)
        : outcome;
  }

  private Outcome apply(Message message) throws RocksDBException {
    Refusal refusal = refusalOf(message);
    return refusal == null
        ? writes.apply(message, Source.REPLICA)
        : Outcome.refused(message.key(), refusal);
  }

  private @Nullable Refusal refusalOf(Message message) throws RocksDBException {
    if (DirectiveRows.isErased(database, message)) {
      return Refusal.ERASED;
    }
    if (!permissions.isInNetwork(caller)) {
      return Refusal.NOT_INVITED;
    }
    Refusal refusal =
        message.author().equals(caller) ? refusalOfOwn(message) : refusalOfOthers(message);
    return refusal == null ? limits.check(message, caller) : refusal;
  }

  private @Nullable Refusal refusalOfOwn(Message message) {
    return message.kind() == ChatKind.DM
        ? null
        : groups.refusal(message.chat(), message.kind(), caller, permissionFor(message));
  }

  /** An admin re-uploads the erasures of her group's members, who may have left since. */
  private @Nullable Refusal refusalOfOthers(Message erasure) {
    if (!permissions.isCallerAdmin(erasure.chat())) {
      return Refusal.NOT_ADMIN;
    }
    return Visibility.isVisible(database, erasure) ? null : Refusal.NOT_MEMBER;
  }

  /**
   * Returns the permission that a re-uploaded message requires. One that would appear as a channel
   * admin's post needs a current admin.
   */
  private BiPredicate<Group, Role> permissionFor(Message message) {
    boolean isErasure = !message.directive().erases().isEmpty();
    return isErasure || Visibility.isResponse(database, message) ? Group::maySend : Group::mayWrite;
  }

  /** Stores an op together with the held ops that it vouches for, or none of them. */
  private Outcome apply(MemberOp op) throws RocksDBException {
    List<MemberOp> ancestors = new ArrayList<>();
    Refusal refusal = refusalOf(op, ancestors);
    for (MemberOp earlier : ancestors) {
      refusal = refusal == null ? limits.check(earlier, caller) : refusal;
    }
    if (refusal != null) {
      return Outcome.refused(op.key(), refusal);
    }
    for (MemberOp earlier : ancestors) {
      outcomes.put(earlier.key(), store(earlier));
    }
    return store(op);
  }

  /**
   * @param ancestors receives the buffered ops that must be stored before the op
   */
  private @Nullable Refusal refusalOf(MemberOp op, List<MemberOp> ancestors)
      throws RocksDBException {
    Refusal refusal = members.lag(op.chat());
    if (refusal != null) {
      return refusal;
    }
    if (op.type() == OpType.CREATE) {
      return orByLimits(op, permissions.createRefusal(op));
    }
    if (groups.row(op.chat()) == null) {
      return Refusal.STALE_PREV;
    }
    if (permissions.isLimited(op)) {
      refusal =
          permissions.isCallerAdmin(op.chat()) && !permissions.isUnauthorized(op)
              ? orByLimits(op, permissions.joinRefusal(op))
              : Refusal.NOT_ADMIN;
      if (refusal != null) {
        // An admin's op may still need the join as an ancestor.
        permissions.buffer(op);
      }
      return refusal;
    }
    if (isPostdatedResignation(op)) {
      return Refusal.STALE;
    }
    // Charge the caller before traversing the op's ancestors, whatever the result.
    refusal = orByLimits(op, permissions.precheck(op));
    if (refusal != null) {
      return refusal;
    }
    if (permissions.isAuthorizedByAdmin(op)) {
      ancestors.addAll(permissions.bufferedParents(op));
      refusal = permissions.limitedOpsRefusal(op.chat(), ancestors);
    } else if (!permissions.revokesOwnAdd(op)) {
      refusal = Refusal.STALE_PREV;
    }
    return refusal == null ? permissions.retirementRefusal(op) : refusal;
  }

  /**
   * Whether a group's admin leaves or steps down with a date in the future, until which his deletes
   * would count. Another admin may re-upload that op, since her own ops can descend from it.
   */
  private boolean isPostdatedResignation(MemberOp op) {
    boolean isVouchedFor = !caller.equals(op.author()) && permissions.isCallerAdmin(op.chat());
    return op.kind() != ChatKind.NETWORK
        && GroupOp.of(op).isGivingUp()
        && groups.role(op.chat(), op.author()) == Role.ADMIN
        && writes.isAhead(op)
        && !isVouchedFor;
  }

  private @Nullable Refusal orByLimits(MemberOp op, @Nullable Refusal refusal)
      throws RocksDBException {
    return refusal == null ? limits.check(op, caller) : refusal;
  }

  /** Stores an op and flushes the batch, since later records may depend on it. */
  private Outcome store(MemberOp op) throws RocksDBException {
    long scanned = members.scannedRows();
    Outcome outcome = writes.apply(op, Source.REPLICA);
    batch.write();
    limits.chargeWork(op, caller, members.scannedRows() - scanned);
    permissions.unbuffer(op);
    return ifInEffect(op, outcome);
  }
}
