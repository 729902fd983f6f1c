package dev.parley.node.store.write;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.TokenBuckets;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.RosterTracker;
import dev.parley.node.store.rows.AuthorBytes;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Enforces quotas and daily allowances on this node's clients. It rejects files and large messages
/// above the quota or on a low disk, too many small records above the quota, and too many messages,
/// ops, identities or read positions per day. Records from peers are exempt, since replicas must
/// converge. Confined to the writer's thread.
public final class ClientQuotas {

  /// The content size above which a message is large. The largest key grant has 23.4 KiB.
  static final int MAX_SHORT_BYTES = 24 * 1024;

  /// The daily allowance, and burst size, of a user who is over quota.
  static final int MAX_BYTES_PER_DAY = 1_000_000;

  /// The daily allowance per user for group ops at a private node: about 9 000 ops, or 900
  /// pictures.
  private static final int MAX_OP_BYTES_PER_DAY = 5_000_000;

  /// The daily allowance for identities at a private node: 58 of the largest.
  private static final int MAX_IDENTITY_BYTES_PER_DAY = 500_000;

  /// The daily allowance for read positions at a private node: about 9 000.
  private static final int MAX_READ_BYTES_PER_DAY = 5_000_000;

  /// The daily allowance for messages at a private node: the grants of 70 keys for 1 000 readers.
  private static final int MAX_MESSAGE_BYTES_PER_DAY = 100_000_000;

  /// How many listed groups a member who is no admin may ask for in a day.
  private static final int MAX_LISTED_GROUPS_PER_DAY = 3;

  /// The allowance charged to an op for each row that the writer scans, even if the op is rejected.
  private static final int BYTES_PER_ROW = 10;

  /// The number of users that each rate limit tracks.
  private static final int MAX_USERS = 10_000;

  private static final int DAY_SECONDS = 86_400;

  /// The key of a user's op allowance. Removals have a separate one, so that other ops cannot
  /// exhaust it.
  private record OpAllowance(Address user, boolean isForRemovals) {}

  /// The space that a record needs.
  ///
  /// @param bytes the record's size, without a file's content
  /// @param isLarge whether the record adds a file, or is a large message
  /// @param payer whose quota applies; null if the network has no quota
  /// @param isOverQuota whether the payer's stored bytes and the record together exceed the quota
  private record Usage(int bytes, boolean isLarge, @Nullable Address payer, boolean isOverQuota) {}

  private final Database database;
  private final Batch batch;
  private final HybridClock clock;
  private final RosterTracker roster;
  private final RosterRows rosterRows;
  private final FileRows files;
  private final TokenBuckets<Address> allowances = daily(MAX_BYTES_PER_DAY);
  private final TokenBuckets<OpAllowance> opAllowances = daily(MAX_OP_BYTES_PER_DAY);

  /// Daily traffic limits. Replaced and erased records use no quota, but other devices have
  /// downloaded them.
  private final Map<Domain, TokenBuckets<Address>> trafficAllowances =
      Map.of(
          Domain.MESSAGES,
          daily(MAX_MESSAGE_BYTES_PER_DAY),
          Domain.IDENTITY,
          daily(MAX_IDENTITY_BYTES_PER_DAY),
          Domain.READS,
          daily(MAX_READ_BYTES_PER_DAY));

  /// The rate limit on creating listed groups. A token is a second, so a full bucket is a day.
  private final TokenBuckets<Address> listedGroups = new TokenBuckets<>(1, DAY_SECONDS, MAX_USERS);

  private boolean isDiskLow;

  /// The earlier keys of users, as of a version of the roster.
  private final Map<Address, List<Address>> predecessors = new BoundedMap<>(MAX_USERS);

  private long rosterVersion;

  ClientQuotas(Database database, Batch batch, HybridClock clock, RosterTracker roster) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
    this.roster = roster;
    this.rosterRows = new RosterRows(database);
    this.files = new FileRows(database);
  }

  private static <K> TokenBuckets<K> daily(int bytes) {
    return new TokenBuckets<>(bytes / DAY_SECONDS, bytes, MAX_USERS);
  }

  void setDiskLow(boolean isLow) {
    isDiskLow = isLow;
  }

  /// The length of the largest file before encryption; 0 for no limit.
  public static long largestFile(RosterSummary network, StoreOptions options) {
    return network.id() == null ? options.files().largest() : network.settings().largestFile();
  }

  /// Checks the quotas for a re-uploaded record, and charges the allowances of its sender.
  Verdict check(SignedRecord record, Address sender) throws RocksDBException {
    return check(record, sender, new Charge(clock.nowMs()));
  }

  /// Checks the quotas and the allowances for a client's record.
  ///
  /// @param sender whose daily allowances are charged; null for the author's
  /// @param charge collects the tokens that are taken
  Verdict check(SignedRecord record, @Nullable Address sender, Charge charge)
      throws RocksDBException {
    RosterSummary network = roster.current();
    if (record instanceof MemberOp op && sender == null && network.node(op.author()) != null) {
      return checkOwnOp(op, charge);
    }
    long fileBytes = 0;
    if (record instanceof FileRecord file) {
      FileRecord first = files.first(file.ref(), batch);
      if (first != null && file.isWithdrawal()) {
        // A withdrawal is free: it happens once per file, and the file's record was already
        // charged.
        return accepted();
      }
      fileBytes = first == null ? file.size() : 0;
      long largest = largestFile(network, database.options());
      if (largest > 0 && fileBytes > Pieces.sizeFor(Math.min(largest, Pieces.MAX_SIZE))) {
        return rejected(Refusal.FILE_TOO_LARGE);
      }
    }
    Usage usage = usageOf(record, fileBytes, network);
    if (network.id() == null) {
      return checkSpace(record, sender, usage, charge);
    }
    return record instanceof MemberOp op
        ? checkOp(op, sender, usage, charge, network.id())
        : checkTraffic(record, sender, usage, charge);
  }

  private Usage usageOf(SignedRecord record, long fileBytes, RosterSummary network) {
    boolean isLargeMessage = record instanceof Message && record.contentBytes() > MAX_SHORT_BYTES;
    long quota = network.id() == null ? 0 : network.settings().quota();
    Address payer = quota > 0 ? payer(record) : null;
    int bytes = AuthorBytes.sizeOf(record);
    // An admin could raise the quota anyway.
    boolean isOverQuota =
        payer != null
            && bytesOf(payer) + bytes + Pieces.charged(fileBytes) > quota
            && !isAdmin(payer);
    return new Usage(bytes, fileBytes > 0 || isLargeMessage, payer, isOverQuota);
  }

  /// Charges an op to the daily allowance of a private node, and then checks the space.
  private Verdict checkOp(
      MemberOp op, @Nullable Address sender, Usage usage, Charge charge, Hash rosterId)
      throws RocksDBException {
    // Roster ops are exempt: only admins, links and leaving users sign them, and a lock-out must
    // always work. So an admin can store any number of ops anyway.
    if (op.chat().equals(rosterId) || isAdmin(allowanceOf(op, sender).user()) || takesNoSpace(op)) {
      return accepted();
    }
    if (!charge.tryTake(opAllowances, allowanceOf(op, sender), usage.bytes())) {
      return rejected(Refusal.TOO_MANY_OPS);
    }
    return op.type() == OpType.REMOVE ? accepted() : checkSpace(op, sender, usage, charge);
  }

  /// Charges a record to its daily traffic limit at a private node, and then checks the space.
  private Verdict checkTraffic(
      SignedRecord record, @Nullable Address sender, Usage usage, Charge charge)
      throws RocksDBException {
    TokenBuckets<Address> traffic = trafficAllowances.get(record.domain());
    Address user = sender == null ? record.author() : sender;
    if (traffic != null && !charge.tryTake(traffic, user, usage.bytes())) {
      return rejected(
          record instanceof Message ? Refusal.TOO_MANY_MESSAGES : Refusal.TOO_MANY_UPDATES);
    }
    return checkSpace(record, sender, usage, charge);
  }

  /// Checks the quota and the disk. Above the quota, a small record is charged to an allowance.
  private Verdict checkSpace(
      SignedRecord record, @Nullable Address sender, Usage usage, Charge charge)
      throws RocksDBException {
    boolean lacksSpace = usage.isOverQuota() || usage.isLarge() && isDiskLow;
    if (!lacksSpace || takesNoSpace(record)) {
      return accepted();
    }
    if (usage.isLarge()) {
      return rejected(usage.isOverQuota() ? Refusal.QUOTA_EXCEEDED : Refusal.DISK_LOW);
    }
    Address user = requireNonNull(sender == null ? usage.payer() : sender);
    boolean isAllowed = charge.tryTake(allowances, user, usage.bytes());
    return rejectIf(!isAllowed, Refusal.TOO_FAST_ABOVE_QUOTA);
  }

  /// Checks the limits of an op that the node has signed, so that no member can exhaust the
  /// allowance for maintaining listed groups.
  private Verdict checkOwnOp(MemberOp op, Charge charge) {
    Address founder = op.type() == OpType.CREATE ? op.terms().address(Term.INVITER) : null;
    boolean isAllowed =
        founder == null
            || isAdmin(founder)
            || charge.tryTake(listedGroups, founder, DAY_SECONDS / MAX_LISTED_GROUPS_PER_DAY);
    return rejectIf(!isAllowed, Refusal.TOO_MANY_GROUPS);
  }

  /// Charges the rows scanned for a client's op, whether it was applied or rejected. The sender is
  /// as in [#check].
  void chargeWork(MemberOp op, @Nullable Address sender, long scannedRows) {
    if (rosterRows.id() != null && !op.chat().equals(rosterRows.id())) {
      int bytes = (int) Math.min(MAX_OP_BYTES_PER_DAY, scannedRows * BYTES_PER_ROW);
      opAllowances.takeInAdvance(allowanceOf(op, sender), bytes, clock.nowMs());
    }
  }

  private boolean isAdmin(Address user) {
    return rosterRows.statusOf(user) == RosterStatus.ADMIN;
  }

  private OpAllowance allowanceOf(MemberOp op, @Nullable Address sender) {
    return new OpAllowance(sender == null ? payer(op) : sender, op.type() == OpType.REMOVE);
  }

  /// Returns the user to charge: the author, or for a join the invitee. Invite links are free to
  /// create, so they must not have quotas of their own.
  private Address payer(SignedRecord record) {
    return record instanceof MemberOp op
            && op.type() == OpType.ADD
            && op.role() == Role.MEMBER
            && !rosterRows.statusOf(op.author()).isPerson()
        ? op.target()
        : record.author();
  }

  /// Returns a user's stored bytes, including those of earlier keys, so that a key change does not
  /// reset the quota.
  private long bytesOf(Address user) {
    if (rosterVersion != roster.current().version()) {
      rosterVersion = roster.current().version();
      predecessors.clear();
    }
    try {
      long bytes = batch.bytesOf(user);
      for (Address earlier :
          predecessors.computeIfAbsent(user, rosterRows.retired()::earlierKeys)) {
        bytes += batch.bytesOf(earlier);
      }
      return bytes;
    } catch (StoreException damaged) {
      // Fail open: the corrupt table has raised a warning, and the user may write until the repair.
      return 0;
    }
  }

  /// Whether the record is stored already, or replaces an identity or a read position.
  private boolean takesNoSpace(SignedRecord record) throws RocksDBException {
    batch.flushIfTouched(record.key());
    return database.get(Column.seen(record.domain()), record.key().view()) != null;
  }
}
