package dev.parley.store.group;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Grant;
import dev.parley.protocol.Group;
import dev.parley.protocol.GroupOp;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Membership;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Seniority;
import dev.parley.store.db.Database;
import dev.parley.store.inbox.InboxRows;
import dev.parley.store.rows.Batch;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.GroupKeys;
import dev.parley.store.rows.GroupRow;
import dev.parley.store.rows.GroupRows;
import dev.parley.store.rows.Keys;
import dev.parley.store.rows.MemberRow;
import dev.parley.store.rows.OpPlace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Updates the rows of a group incrementally for one new op, reading only the few rows that it
 * affects. This works for nearly all ops. It fails for an op that may invalidate ops which its
 * author had not seen, such as the removal of an admin who was active at the same time. Then the
 * group must be replayed.
 *
 * <p>The rules are those of {@link dev.parley.protocol.GroupState}, for an op that no other op
 * names yet.
 */
final class GroupUpdate {

  /** The most former admins whose power one op may end, and the most ops that it may list. */
  private static final int MAX_CHANGED = 64;

  private final Database database;
  private final GroupRows rows;
  private final Batch batch;
  private final InboxRows inbox;
  private final Hash chat;
  private final GroupOp op;
  private final Map<Address, Membership> changed = new LinkedHashMap<>();
  private final Map<Hash, OpPlace> listed = new LinkedHashMap<>();
  private OpPlace place;
  private Seniority seniority;
  private Set<Hash> unseen;

  GroupUpdate(
      Database database, GroupRows rows, Batch batch, InboxRows inbox, Hash chat, GroupOp op) {
    this.database = database;
    this.rows = rows;
    this.batch = batch;
    this.inbox = inbox;
    this.chat = chat;
    this.op = op;
  }

  /** Updates the rows. Returns false, and changes nothing, if the group must be replayed. */
  boolean run() throws RocksDBException {
    int depth = 0;
    long time = op.hlc();
    for (Hash id : op.prev()) {
      OpPlace prev = rows.place(chat, id);
      if (prev == null) {
        batch.put(Column.MEMBERS, GroupKeys.waiting(chat, id, op.id()), new byte[0]);
        return true;
      }
      depth = Math.max(depth, prev.depth() + 1);
      time = Math.max(time, prev.time());
    }
    place = new OpPlace(depth, time, false, op.prev());
    seniority = place.seniority(op.id());
    GroupRow group = rows.row(chat);
    return op.isCreate() ? create(group) : change(group);
  }

  private boolean create(GroupRow group) throws RocksDBException {
    if (group != null) {
      // If there are several Creates, the one with the lowest id counts.
      boolean counts = op.id().compareTo(group.created()) < 0;
      return !counts && withoutEffect();
    }
    change(op.target(), List.of(Grant.of(seniority, op, place.time())));
    list();
    write(
        new GroupRow(
            new Group(op.kind(), op.title()), op.id(), seniority, List.of(op.id()), false));
    return true;
  }

  private boolean change(GroupRow group) throws RocksDBException {
    MemberRow author = rows.member(chat, op.author());
    if (!author.mayHavePower() && !endsMembership(author)) {
      // Anybody can sign thousands of ops without effect, so they must be cheap.
      return withoutEffect();
    }
    MemberRow target = rows.member(chat, op.target());
    if (author.membership() == null || target.membership() == null || group.hasMoreHeads()) {
      return false;
    }
    unseen = UnseenOps.of(rows, chat, group.heads(), op.prev());
    if (unseen == null || hasLeftUnseen(author.membership())) {
      return false;
    }
    Grant power = powerOf(author.membership());
    if (power == null && !op.isSteppingDown()) {
      return withoutEffect();
    }
    if (power != null && (mayInvalidateUnseen() || !endPowerOfThoseWhoLeft(power))) {
      return false;
    }
    Membership before = changed.getOrDefault(op.target(), target.membership());
    changeTarget(before, power);
    boolean tookOut = countOpen(changed.get(op.target())) < countOpen(before);
    if ((power != null || tookOut) && !list()) {
      return false;
    }
    GroupRow next = power == null ? group : next(group);
    if (next.heads().size() > Limits.PREV_OPS) {
      return false;
    }
    write(next);
    return true;
  }

  /** Whether the op gives up a role of its author that was not already revoked by then. */
  private boolean endsMembership(MemberRow author) {
    return op.isSteppingDown()
        && author.membership().grants().stream()
            .anyMatch(grant -> op.canRevoke(grant) && place.time() < grant.until());
  }

  private boolean withoutEffect() throws RocksDBException {
    batch.put(Column.MEMBERS, GroupKeys.place(chat, op.id()), place.encode());
    return true;
  }

  /**
   * Whether the author left or stepped down, but the op may still count because it has not seen
   * that.
   */
  private boolean hasLeftUnseen(Membership author) {
    return !unseen.isEmpty()
        && author.grants().stream().anyMatch(grant -> grant.power() && !grant.isOpen());
  }

  /** The oldest Add by which the op counts, null if it does not. */
  private Grant powerOf(Membership author) {
    return author.grants().stream()
        .filter(grant -> grant.power() && grant.isOpen() && isSeen(grant))
        .findFirst()
        .orElse(null);
  }

  private boolean isSeen(Grant grant) {
    return !unseen.contains(grant.place().op());
  }

  /**
   * Ends the power of junior admins who left: their ops can count until a more senior admin acts.
   * Returns false if the group must be replayed.
   */
  private boolean endPowerOfThoseWhoLeft(Grant power) {
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.LEFT);
    try (RocksIterator left = database.within(Column.MEMBERS)) {
      left.seek(GroupKeys.seniority(chat, GroupKeys.LEFT, power.place()));
      for (int count = 0; left.isValid() && Keys.startsWith(left.key(), prefix); left.next()) {
        Address user = Address.of(left.value());
        Membership membership = changed.getOrDefault(user, rows.member(chat, user).membership());
        if (!unseen.isEmpty() || membership == null || ++count > MAX_CHANGED) {
          return false;
        }
        Hash ended = GroupKeys.opOf(left.key());
        change(
            user,
            membership.grants().stream()
                .map(grant -> grant.place().op().equals(ended) ? grant.withoutPower() : grant)
                .toList());
      }
    }
    return true;
  }

  private void changeTarget(Membership before, Grant power) {
    List<Grant> grants = new ArrayList<>();
    for (Grant grant : before.grants()) {
      boolean takes = op.isRevoking() && op.canRevoke(grant) && isSeen(grant);
      boolean overrules =
          takes && power != null && (!grant.isAdmin() || power.place().isOlderThan(grant.place()));
      Grant left = overrules ? grant.withoutPower() : grant;
      boolean ends = overrules || takes && op.isSteppingDown();
      grants.add(ends ? left.revokedAt(place.time()) : left);
    }
    if (power != null && op.isAdd()) {
      grants.add(Grant.of(seniority, op, place.time()));
      grants.sort(Comparator.comparing(Grant::place));
    }
    change(op.target(), grants);
  }

  private static long countOpen(Membership membership) {
    return membership.grants().stream().filter(Grant::isOpen).count();
  }

  /**
   * Whether the op may invalidate an unseen op. The author of that op may lose admin power because
   * this op revokes it, or because that author gave it up and this op has seen that.
   */
  private boolean mayInvalidateUnseen() {
    return unseen.stream()
        .map(id -> rows.op(chat, id).author())
        .distinct()
        .anyMatch(
            user -> {
              boolean isTaken = op.isRevoking() && user.equals(op.target());
              Membership its = rows.member(chat, user).membership();
              return its == null
                  || its.grants().stream()
                      .anyMatch(grant -> grant.isAdmin() && (isTaken || !grant.isOpen()));
            });
  }

  private void change(Address user, List<Grant> grants) {
    changed.put(user, new Membership(grants));
  }

  /** Lists the op for clients, after its unlisted ancestors; false if there are too many. */
  private boolean list() {
    List<Hash> unlisted = new ArrayList<>(List.of(op.id()));
    listed.put(op.id(), place);
    for (int i = 0; i < unlisted.size() && i <= MAX_CHANGED; i++) {
      for (Hash prev : listed.get(unlisted.get(i)).prev()) {
        OpPlace its = listed.containsKey(prev) ? null : rows.place(chat, prev);
        if (its != null && !its.listed()) {
          listed.put(prev, its);
          unlisted.add(prev);
        }
      }
    }
    return listed.size() <= MAX_CHANGED;
  }

  private GroupRow next(GroupRow group) {
    List<Hash> heads = new ArrayList<>(group.heads());
    heads.retainAll(unseen);
    heads.add(op.id());
    heads.sort(null);
    boolean titles = op.type() == OpType.SET_TITLE && group.titled().isOlderThan(seniority);
    return new GroupRow(
        titles ? new Group(group.group().kind(), op.title()) : group.group(),
        group.created(),
        titles ? seniority : group.titled(),
        heads,
        false);
  }

  private void write(GroupRow group) throws RocksDBException {
    batch.put(Column.CHATS_META, chat.view(), group.encode());
    GroupArrivals arrivals = new GroupArrivals();
    for (Map.Entry<Address, Membership> user : changed.entrySet()) {
      write(user.getKey(), user.getValue(), arrivals);
    }
    if (!listed.containsKey(op.id())) {
      withoutEffect();
    }
    long number = lastListed();
    List<Hash> inOrder = new ArrayList<>(listed.keySet());
    inOrder.sort(Comparator.comparing(id -> listed.get(id).seniority(id)));
    for (Hash id : inOrder) {
      batch.put(Column.MEMBERS, GroupKeys.place(chat, id), listed.get(id).asListed().encode());
      batch.put(Column.MEMBERS, GroupKeys.listed(chat, ++number), id.view());
      arrivals.listed(id, id.equals(op.id()) ? op.target() : rows.op(chat, id).target());
    }
    arrivals.addTo(batch, database, chat, group.group(), op.id());
  }

  private void write(Address user, Membership now, GroupArrivals arrivals) throws RocksDBException {
    MemberRow before = rows.member(chat, user);
    Map<Bytes, byte[]> old = GroupRows.rowsOf(chat, user, before.membership());
    Map<Bytes, byte[]> next = GroupRows.rowsOf(chat, user, now);
    for (Bytes key : old.keySet()) {
      if (!next.containsKey(key)) {
        batch.delete(Column.MEMBERS, key.view());
      }
    }
    for (Map.Entry<Bytes, byte[]> row : next.entrySet()) {
      if (!Arrays.equals(row.getValue(), old.get(row.getKey()))) {
        batch.put(Column.MEMBERS, row.getKey().view(), row.getValue());
      }
    }
    inbox.member(chat, user, before.since(), now.since());
    arrivals.member(user, before, MemberRow.of(now));
  }

  private long lastListed() {
    try (RocksIterator rows = database.within(Column.MEMBERS)) {
      rows.seekForPrev(GroupKeys.listed(chat, Long.MAX_VALUE));
      boolean any =
          rows.isValid() && Keys.startsWith(rows.key(), GroupKeys.prefix(chat, GroupKeys.LISTED));
      return any ? GroupKeys.numberOf(rows.key()) : 0;
    }
  }
}
