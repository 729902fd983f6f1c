package dev.parley.node.store.group;

import static dev.parley.node.store.rows.Verdict.accepted;
import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;
import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.node.store.rows.DeferredMessages;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.MemberRow;
import dev.parley.node.store.rows.OpPosition;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.node.store.rows.Tag;
import dev.parley.node.store.rows.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.sync.Fingerprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Applies membership ops. They form a set by id; of two copies, the one with the lowest (hlc,
/// origin, sig) is kept. The resulting state of the group is kept in derived rows, which each op
/// updates by a [IncrementalUpdate]. If that is not possible, the group waits for a [GroupReplay]
/// in the background. A client's op succeeds only when the rows show it.
public final class MemberWrites {

  /// The maximum number of waiting ops that one arriving op may release; with more, the group is
  /// replayed.
  private static final int MAX_RELEASED = 256;

  /// The memory for ops that arrive during a replay; with more, the group is replayed again.
  private static final int MAX_POSTPONED_BYTES = 1 << 20;

  /// Load shedding: while this many groups await a replay, only roster ops are accepted.
  private static final int MAX_WAITING_GROUPS = 10_000;

  private static final byte[] NOTHING = {};

  /// The ops that arrived for a group since its replay began.
  private static final class Postponed {
    final List<MemberOp> ops = new ArrayList<>();
    boolean again;

    /// The remaining buffer for postponed ops. It is 0 until the replay begins, which reads all
    /// earlier ops from disk.
    long freeBytes;

    void add(MemberOp op) {
      freeBytes -= Submission.bytesOf(op);
      if (freeBytes >= 0) {
        ops.add(op);
      } else {
        again = true;
      }
    }
  }

  private final Database database;
  private final Batch batch;
  private final HybridClock clock;
  private final GroupRows groups;
  private final InboxRows inbox;
  private final RosterTracker roster;
  private final Invitations invitations;
  private final RosterRows rosterRows;

  /// The groups whose derived rows are out of date.
  private final Map<Hash, Postponed> postponed = new LinkedHashMap<>();

  /// The groups whose replay has written only a part of its changes.
  private final Set<Hash> halfWritten = new HashSet<>();

  /// The groups that are too large to replay, each with the author of most of its ops. They are
  /// retried at the next start, and when an admin removes somebody.
  private final Map<Hash, Address> frozen = new LinkedHashMap<>();

  private List<Hash> toReplay = new ArrayList<>();

  public MemberWrites(
      Database database, Batch batch, HybridClock clock, InboxRows inbox, RosterTracker roster) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
    this.groups = new GroupRows(database);
    this.inbox = inbox;
    this.roster = roster;
    this.rosterRows = new RosterRows(database);
    this.invitations = new Invitations(groups, roster, clock::nowMs);
    loadPendingReplays();
  }

  /// Schedules the groups that the database marks for a replay, after a start or a rollback.
  public void loadPendingReplays() {
    try (RocksIterator rows = database.scan(Column.REPLAYS)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        Hash chat = Hash.of(rows.key());
        if (postponed.putIfAbsent(chat, new Postponed()) == null) {
          toReplay.add(chat);
        }
      }
    }
  }

  /// A measure of the work that all ops have caused.
  public long scannedRows() {
    return groups.scannedRows();
  }

  public Outcome apply(MemberOp op, Source source) throws RocksDBException {
    if (postponed.size() >= MAX_WAITING_GROUPS && !op.chat().equals(rosterRows.id())) {
      return Outcome.refused(op.key(), Refusal.OVERLOADED);
    }
    batch.flushIfTouched(op.key());
    byte[] seen = database.get(Column.SEEN_MEMBER, op.key().view());
    if (seen != null) {
      return source == Source.REPLICA
          ? applyKnown(op, IndexEntry.of(seen))
          : ifApplied(op, Outcome.known(op.key(), IndexEntry.of(seen).hlc()));
    }
    batch.flushIfTouched(op.chat());
    if (source == Source.REPLICA) {
      return add(op);
    }
    MemberOp stamped = op.withHlc(clock.tick());
    return authorize(op.chat(), GroupOp.of(stamped), source == Source.UNDO)
        .outcome(op.key(), () -> addForClient(stamped));
  }

  private Outcome addForClient(MemberOp op) throws RocksDBException {
    Outcome stored = add(op);
    return postponed.containsKey(op.chat()) ? ifApplied(op, stored) : stored;
  }

  private Outcome add(MemberOp op) throws RocksDBException {
    inbox.accept(op);
    store(op);
    invalidatePeople(op);
    update(op);
    return Outcome.stored(op.key(), op.hlc());
  }

  /// Authorizes a client's op. Only its members learn that a group is frozen.
  private Verdict authorize(Hash chat, GroupOp op, boolean undo) {
    Verdict verdict =
        new ClientOpRules(groups, rosterRows, invitations, chat, op)
            .authorize(undo, postponed.containsKey(chat));
    if (!frozen.containsKey(chat) || mayUnfreeze(chat, op)) {
      return verdict;
    }
    boolean isByOutsider = verdict.isRejectedAs(groups.notMember(chat, op.author()));
    return isByOutsider ? verdict : rejected(Refusal.GROUP_FROZEN);
  }

  /// Whether an op may invalidate the ops that have made a group too large to replay.
  private boolean mayUnfreeze(Hash chat, GroupOp op) {
    return op.type() == OpType.REMOVE
        && !op.isGivingUp()
        && groups.member(chat, op.author()).mayHaveAuthority();
  }

  /// The outcome for a client's op that is stored: `success` only if it has taken effect.
  private Outcome ifApplied(MemberOp op, Outcome success) throws RocksDBException {
    Hash chat = op.chat();
    batch.flushIfTouched(chat);
    OpPosition opPosition = groups.opPosition(chat, op.key());
    if (opPosition != null && !halfWritten.contains(chat)) {
      // A lock-out retires its key even if an add remains.
      boolean isStale = !GroupOp.of(op).isLockOut() && leavesTargetIn(op, opPosition);
      return rejectIf(isStale, Refusal.STALE_PREV)
          .and(() -> checkNotBanned(op))
          .outcome(op.key(), () -> success);
    }
    if (frozen.containsKey(chat)) {
      return Outcome.refused(op.key(), Refusal.GROUP_FROZEN);
    }
    if (postponed.containsKey(chat)) {
      return Outcome.refused(op.key(), Refusal.GROUP_BUSY);
    }
    // The derived rows are current, so an unlisted op is unauthorized or has missing ancestors.
    LimitedAdd add = LimitedPermissions.referencedAdd(groups, chat, GroupOp.of(op));
    return Outcome.refused(
        op.key(), add != null && add.ended() ? Refusal.INVITATION_REVOKED : Refusal.STALE_PREV);
  }

  /// Whether the op is a removal whose target is still a member, though no later op added it.
  private boolean leavesTargetIn(MemberOp op, OpPosition opPosition) {
    MemberRow target = groups.member(op.chat(), op.target());
    if (op.type() != OpType.REMOVE || op.role().isLimited() || !target.isMember()) {
      return false;
    }
    Seniority removal = opPosition.seniority(op.key());
    boolean hasOlderGrant =
        target.membership() != null
            && target.membership().grants().stream()
                .anyMatch(grant -> grant.isOpen() && grant.seniority().isSeniorTo(removal));
    return hasOlderGrant || requireNonNull(groups.row(op.chat())).heads().contains(op.key());
  }

  /// Rejects a join that a ban has revoked.
  private Verdict checkNotBanned(MemberOp op) {
    Hash chat = op.chat();
    if (LimitedPermissions.referencedAdd(groups, chat, GroupOp.of(op)) == null
        || groups.role(chat, op.target()) != null
        || !groups.hasBan(chat, op.target())) {
      return accepted();
    }
    ListedRules listed = ListedRules.of(groups, rosterRows, chat);
    boolean awaitsUnban = listed != null && listed.awaitsUnban(op.target());
    return rejected(awaitsUnban ? Refusal.GROUP_BUSY : Refusal.NEWCOMER_REMOVED);
  }

  /// The final outcome of a record, after [#replayAll].
  public Outcome afterReplays(SignedRecord record, Outcome before) throws RocksDBException {
    if (before.refusal() == Refusal.GROUP_BUSY && record instanceof MemberOp op && isStored(op)) {
      return ifApplied(
          op, Outcome.stored(op.key(), requireNonNull(groups.op(op.chat(), op.key())).hlc()));
    }
    return before;
  }

  /// Checks that the rows of a group reflect all its stored ops.
  public Verdict checkRowsCurrent(Hash chat) {
    if (frozen.containsKey(chat)) {
      return rejected(Refusal.GROUP_FROZEN);
    }
    return rejectIf(postponed.containsKey(chat), Refusal.GROUP_BUSY);
  }

  public boolean isStored(MemberOp op) throws RocksDBException {
    batch.flushIfTouched(op.key());
    return database.get(Column.SEEN_MEMBER, op.key().view()) != null;
  }

  private Outcome applyKnown(MemberOp op, IndexEntry seen) throws RocksDBException {
    if (op.hlc() > seen.hlc()) {
      return Outcome.known(op.key(), seen.hlc());
    }
    MemberOp held = requireNonNull(groups.op(op.chat(), op.key()));
    if (ConflictOrder.ORDER.compare(op, held) >= 0) {
      return Outcome.known(op.key(), seen.hlc());
    }
    batch.write();
    batch.unindex(Domain.MEMBERS, op.key(), seen);
    store(op);
    OpPosition opPosition = groups.opPosition(op.chat(), op.key());
    if (opPosition != null && op.hlc() < held.hlc()) {
      batch.restamped(op, Tag.user(op.target()), Tag.group(op.chat()));
    }
    boolean matters =
        opPosition != null || GroupOp.of(op).isGivingUp() && groups.hasAdd(op.chat(), op.author());
    boolean movesTime = matters && op.hlc() < held.hlc();
    if (movesTime || op.hlc() < held.hlc() && postponed.containsKey(op.chat())) {
      // Replay the group, since the op now has an earlier HLC timestamp.
      postpone(op.chat());
    }
    return Outcome.stored(op.key(), op.hlc());
  }

  private void store(MemberOp op) throws RocksDBException {
    byte[] encoded = RecordCodec.encode(op);
    batch.touch(op.key());
    batch.touch(op.chat());
    batch.put(Column.MEMBERS, GroupKeys.op(op.chat(), op.key()), encoded);
    for (byte[] key : GroupKeys.indexOf(op.chat(), GroupOp.of(op))) {
      batch.put(Column.MEMBERS, key, NOTHING);
    }
    batch.index(op, op.chat().view(), Fingerprint.ofEncoded(encoded));
    batch.arrived(op);
  }

  /// Updates the derived rows of the group for a stored op.
  private void update(MemberOp op) throws RocksDBException {
    Hash chat = op.chat();
    if (frozen.containsKey(chat)) {
      if (mayUnfreeze(chat, GroupOp.of(op))) {
        frozen.remove(chat);
        toReplay.add(chat);
      }
      return;
    }
    Postponed waiting = postponed.get(chat);
    if (waiting != null) {
      waiting.add(op);
      batch.onRollBack(() -> waiting.ops.remove(op));
    } else if (!updateWithDescendants(op)) {
      postpone(chat);
    }
  }

  /// Applies an op, and then the stored ops that it unblocks: its waiting descendants, and the ops
  /// of keys that gain authority. Returns false if the group must be replayed.
  private boolean updateWithDescendants(MemberOp op) throws RocksDBException {
    Hash chat = op.chat();
    // In HLC order, an op nearly always comes after its ancestors.
    NavigableSet<MemberOp> released =
        new TreeSet<>(Comparator.comparingLong(MemberOp::hlc).thenComparing(MemberOp::key));
    List<Hash> waiting =
        groups.ids(GroupKeys.waitingFor(chat, op.key())).limit(MAX_RELEASED + 1).toList();
    if (waiting.size() > MAX_RELEASED || !updateRows(op, released)) {
      return false;
    }
    for (Hash id : waiting) {
      batch.delete(Column.MEMBERS, GroupKeys.waiting(chat, op.key(), id));
      batch.delete(Column.MEMBERS, GroupKeys.of(chat, GroupKeys.BLOCKED, id));
      released.add(groups.op(chat, id));
    }
    if (released.isEmpty()) {
      return true;
    }
    // If the node stops before all of them are released, the group is replayed at the next start.
    batch.put(Column.REPLAYS, chat.view(), NOTHING);
    for (int count = 0; !released.isEmpty(); count++) {
      batch.write();
      if (count + released.size() > MAX_RELEASED || !updateRows(released.pollFirst(), released)) {
        return false;
      }
    }
    batch.delete(Column.REPLAYS, chat.view());
    batch.touch(chat);
    return true;
  }

  /// Invalidates what is cached about people, after an op that can lock a key out or change its
  /// successor without revoking a role.
  private void invalidatePeople(MemberOp op) {
    GroupOp it = GroupOp.of(op);
    if (it.isLockOut()
        || it.replaces() != null
        || op.terms().has(Term.CONSENT)
        || op.type() == OpType.REMOVE) {
      roster.changed(op.chat(), true);
    }
  }

  /// Applies one op. If it gives a key authority, adds that key's stored ops to `released`.
  private boolean updateRows(MemberOp op, Set<MemberOp> released) throws RocksDBException {
    Hash chat = op.chat();
    invalidatePeople(op);
    GroupChange change = new GroupChange(database, batch, inbox, roster, chat);
    IncrementalUpdate update = new IncrementalUpdate(groups, change, chat, GroupOp.of(op));
    if (!update.run() || change.hasMoreToRelease()) {
      return false;
    }
    List<Hash> earlier =
        update.mayAuthorizeStoredOps()
            ? groups.signedBy(chat, op.target()).limit(MAX_RELEASED + 1).toList()
            : List.of();
    for (Hash id : earlier) {
      OpPosition opPosition = groups.opPosition(chat, id);
      // An op that was stored before the Add can descend from it only if they arrived out of order.
      if ((opPosition == null || !opPosition.isInTrunk()) && !id.equals(op.key())) {
        released.add(groups.op(chat, id));
      }
    }
    return earlier.size() <= MAX_RELEASED;
  }

  // Purges.

  /// Deletes an op that has no effect, or whose whole group is deleted.
  public void delete(MemberOp op) throws RocksDBException {
    batch.flushIfTouched(op.key());
    byte[] seen = database.get(Column.SEEN_MEMBER, op.key().view());
    if (seen == null) {
      return;
    }
    batch.unindex(Domain.MEMBERS, op.key(), IndexEntry.of(seen));
    batch.delete(Column.MEMBERS, GroupKeys.op(op.chat(), op.key()));
    for (byte[] key : GroupKeys.indexOf(op.chat(), GroupOp.of(op))) {
      batch.delete(Column.MEMBERS, key);
    }
    batch.touch(op.key());
    batch.touch(op.chat());
  }

  /// Rebuilds a group's derived rows by a replay, after its ops were deleted. A group without a
  /// Create has none.
  public void forgetGroup(Hash chat) throws RocksDBException {
    if (frozen.remove(chat) != null) {
      toReplay.add(chat);
    } else {
      postpone(chat);
    }
  }

  // Replays.

  private void postpone(Hash chat) throws RocksDBException {
    batch.put(Column.REPLAYS, chat.view(), NOTHING);
    batch.touch(chat);
    Postponed before = postponed.putIfAbsent(chat, new Postponed());
    if (before == null) {
      toReplay.add(chat);
    } else {
      before.again = true;
    }
  }

  /// Returns the groups that were marked for a replay since the last call.
  List<Hash> takeMarkedForReplay() {
    List<Hash> taken = toReplay;
    toReplay = new ArrayList<>();
    return taken;
  }

  /// Starts buffering a group's new ops. Call it after the batch is written, and before the replay
  /// reads the ops.
  void beginReplay(Hash chat) {
    Postponed running = new Postponed();
    running.freeBytes = MAX_POSTPONED_BYTES;
    postponed.put(chat, running);
  }

  /// Aborts a replay that has written nothing, and schedules another.
  void repeatReplay(Hash chat) {
    postponed.put(chat, new Postponed());
    toReplay.add(chat);
  }

  /// The frozen groups, each with the author of most of its ops.
  Map<Hash, Address> frozen() {
    return frozen;
  }

  /// Gives up the replay of a group that is too large.
  void freeze(Hash chat, GroupTooLargeException cause) {
    Postponed since = postponed.put(chat, new Postponed());
    if (since.ops.stream().anyMatch(op -> mayUnfreeze(chat, GroupOp.of(op)))) {
      toReplay.add(chat);
    } else {
      frozen.put(chat, cause.mainAuthor);
    }
  }

  /// Writes a part of the changes that a replay has found.
  void applyReplay(Hash chat, List<GroupReplay.Change> changes) throws RocksDBException {
    halfWritten.add(chat);
    if (chat.equals(rosterRows.id()) && changes.stream().anyMatch(MemberWrites::invalidatesAdd)) {
      rosterRows.countInvalidation();
    }
    GroupArrivals arrivals = new GroupArrivals();
    for (GroupReplay.Change change : changes) {
      change.addTo(batch);
      if (change.column() == Column.CHATS_META) {
        batch.write(); // The group's row comes first: the arrivals of later changes need it.
      } else if (change.column() == Column.REPLAYS) {
        postpone(chat);
      } else {
        updateInboxes(chat, change, arrivals);
      }
    }
    GroupRow group = groups.row(chat);
    if (group != null) {
      arrivals.addTo(batch, database, chat, group.group(), group.heads().getFirst());
    }
    batch.touch(chat);
    batch.write();
  }

  private static boolean invalidatesAdd(GroupReplay.Change change) {
    if (change.column() != Column.MEMBERS || change.value() != null) {
      return false;
    }
    byte form = change.key()[GroupKeys.FORM];
    return form == GroupKeys.MEMBER || form == GroupKeys.LIMITED;
  }

  /// Updates inboxes and collects arrivals for a row that a replay changes.
  private void updateInboxes(Hash chat, GroupReplay.Change change, GroupArrivals arrivals)
      throws RocksDBException {
    byte form = change.key()[GroupKeys.FORM];
    if (form == GroupKeys.MEMBER) {
      Address user = GroupKeys.userOf(change.key());
      MemberRow before = groups.member(chat, user);
      MemberRow after =
          change.value() == null ? MemberRow.STRANGER : MemberRow.decode(change.value());
      Group group = groups.group(chat);
      if (group == null || group.kind() != ChatKind.NETWORK) {
        inbox.member(chat, user, before.since(), after.since());
      }
      arrivals.member(user, before, after);
    } else if (form == GroupKeys.LISTED && change.value() != null) {
      Hash op = Hash.of(change.value());
      MemberOp listed = groups.op(chat, op);
      if (listed != null) { // A purge may have deleted it during the replay.
        arrivals.listed(op, listed.target());
      }
    }
  }

  /// Applies the ops that arrived during the replay. Call it after all its changes are written.
  void finishReplay(Hash chat) throws RocksDBException {
    halfWritten.remove(chat);
    Postponed since = requireNonNull(postponed.remove(chat));
    if (since.again) {
      postpone(chat);
    }
    for (MemberOp op : since.ops) {
      if (isStored(op)) {
        update(op);
      }
      // Keeps the replay marker until all ops are applied, in case the node stops in between.
      batch.put(Column.REPLAYS, chat.view(), NOTHING);
      batch.write();
    }
    releaseDeferredMessages(chat);
    if (!postponed.containsKey(chat)) {
      batch.delete(Column.REPLAYS, chat.view());
    }
    batch.anyFileChanged();
    batch.write();
    batch.forgetMessages(chat);
    roster.replayed(chat);
    roster.publish();
  }

  /// Releases the messages that a replay has authorized. If there are too many, it is repeated.
  private void releaseDeferredMessages(Hash chat) throws RocksDBException {
    DeferredMessages deferred = new DeferredMessages(database, batch);
    Group group = groups.group(chat);
    if (group == null || !deferred.anyIn(chat)) {
      return;
    }
    DeferredMessages.Release release = deferred.release(chat, group);
    for (Address user : groups.users(chat).toList()) {
      release.add(user, groups.role(chat, user), groups.roleChanges(chat, user));
    }
    if (release.isFull()) {
      postpone(chat);
    }
  }

  /// Replays all groups that need it, synchronously, and returns how many. Use it only where no
  /// client is waiting.
  public int replayAll() throws RocksDBException {
    int replays = 0;
    for (List<Hash> chats = takeMarkedForReplay();
        !chats.isEmpty();
        chats = takeMarkedForReplay()) {
      for (Hash chat : chats) {
        beginReplay(chat);
        try {
          applyReplay(chat, GroupReplay.of(database, chat));
          finishReplay(chat);
        } catch (GroupTooLargeException e) {
          freeze(chat, e);
        }
        replays++;
      }
    }
    return replays;
  }

  /// Discards the postponed ops after a failed write, since they may not have been stored.
  public void discardPostponed() {
    for (Postponed waiting : postponed.values()) {
      waiting.again = true;
      waiting.ops.clear();
    }
  }
}
