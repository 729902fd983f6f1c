package dev.parley.node.store.rows;

import static dev.parley.node.store.rows.Verdict.rejectIf;
import static dev.parley.node.store.rows.Verdict.rejected;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Consent;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.Group;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Term;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads the rows of groups: their state, the roles of their users, and their ops.
public final class GroupRows {

  private static final byte[] NOTHING = {};

  private final Database database;
  private final Predicate<Hash> isPurged;
  private final LongAdder scannedRows = new LongAdder();

  public GroupRows(Database database) {
    this(database, _ -> false);
  }

  /// Creates a reader for user-facing queries, which must recognize a purged group although its
  /// rows are gone.
  public GroupRows(Database database, Predicate<Hash> isPurged) {
    this.database = database;
    this.isPurged = isPurged;
  }

  /// Returns how many rows this reader has scanned.
  public long scannedRows() {
    return scannedRows.sum();
  }

  /// The group, null if it has no Create.
  public @Nullable Group group(Hash chat) {
    GroupRow row = row(chat);
    return row == null ? null : row.group();
  }

  /// The group with its heads, null if it has no Create.
  public @Nullable GroupRow row(Hash chat) {
    byte[] value = database.get(Column.CHATS_META, chat.view());
    return value == null ? null : GroupRow.of(value);
  }

  /// The group, if `reader` is a member. A missing group gives the same refusal.
  public GroupRow requireMember(Hash chat, Address reader) {
    GroupRow group = row(chat);
    if (group == null || !member(chat, reader).isMember()) {
      throw new RefusedQuery(notMember(chat, reader), "not a member of this group");
    }
    return group;
  }

  /// The refusal for a user who is not in a group. It says whether the user ever was.
  public Refusal notMember(Hash chat, Address user) {
    if (isPurged.test(chat)) {
      return Refusal.REMOVED;
    }
    byte[] value = database.get(Column.MEMBERS, GroupKeys.member(chat, user));
    return value == null || MemberRow.isMember(value) ? Refusal.NOT_MEMBER : Refusal.REMOVED;
  }

  /// Checks that a user has a permission in a chat of this kind now.
  public Verdict authorize(
      Hash chat, ChatKind kind, Address user, BiPredicate<Group, Role> permission) {
    Group group = group(chat);
    Role role = group == null || group.kind() != kind ? null : role(chat, user);
    if (role == null) {
      return rejected(notMember(chat, user));
    }
    return rejectIf(!permission.test(group, role), Refusal.NOT_ADMIN);
  }

  /// A user's current role, with the grants that it is based on.
  public MemberRow member(Hash chat, Address user) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.member(chat, user));
    return value == null ? MemberRow.STRANGER : MemberRow.decode(value);
  }

  /// Everybody who is or was a member.
  public Stream<Address> users(Hash chat) {
    return scan(GroupKeys.prefix(chat, GroupKeys.MEMBER), (key, _) -> GroupKeys.userOf(key));
  }

  /// Returns all current and former members with their rows.
  public Stream<Map.Entry<Address, MemberRow>> userRows(Hash chat) {
    return scan(
        GroupKeys.prefix(chat, GroupKeys.MEMBER),
        (key, row) -> Map.entry(GroupKeys.userOf(key), MemberRow.decode(row)));
  }

  /// A user's current role, null for a non-member. It does not decode the grants.
  public @Nullable Role role(Hash chat, Address user) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.member(chat, user));
    return value == null ? null : MemberRow.role(value[0]);
  }

  /// The role at `hlc`, null for a non-member. The caller owns the iterator.
  static @Nullable Role roleAt(RocksIterator rows, Hash chat, Address user, long hlc) {
    byte[] target = GroupKeys.statusOf(chat, user, hlc);
    rows.seekForPrev(target);
    if (!rows.isValid()) {
      return null;
    }
    byte[] key = rows.key();
    int userEnd = target.length - 8;
    boolean found =
        key.length == target.length && Arrays.equals(key, 0, userEnd, target, 0, userEnd);
    if (!found) {
      return null;
    }
    byte[] value = rows.value();
    if (value.length != 1) {
      throw new MalformedException("standing", "must be one byte");
    }
    return MemberRow.role(value[0]);
  }

  /// The history of a user's role, even if the member row has too many grants to hold them.
  public List<Membership.RoleChange> roleChanges(Hash chat, Address user) {
    return scan(
            GroupKeys.of(chat, GroupKeys.ROLE_CHANGE, user),
            (key, role) ->
                new Membership.RoleChange(
                    Keys.longAt(key, key.length - Long.BYTES), MemberRow.role(role[0])))
        .toList();
  }

  /// The position of an op, null if it is not listed for clients.
  public @Nullable OpPosition opPosition(Hash chat, Hash op) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.opPosition(chat, op));
    return value == null ? null : OpPosition.of(value);
  }

  public @Nullable MemberOp op(Hash chat, Hash id) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.op(chat, id));
    return value == null ? null : decode(value);
  }

  /// The id of the first group whose id begins with at least 16 given bytes.
  public @Nullable Hash groupStartingWith(Bytes start) {
    try (RocksIterator rows = database.scan(Column.CHATS_META)) {
      rows.seek(start.view());
      return rows.isValid() && Keys.startsWith(rows.key(), start.view())
          ? Hash.of(rows.key())
          : null;
    }
  }

  /// Returns the missing ancestor that an op waits for.
  public @Nullable Hash awaitedBy(Hash chat, Hash op) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.of(chat, GroupKeys.BLOCKED, op));
    return value == null ? null : Hash.of(value);
  }

  /// The last number that a listed op has received.
  public long lastListed(Hash chat) {
    byte[] value = database.get(Column.MEMBERS, GroupKeys.prefix(chat, GroupKeys.LAST_LISTED));
    return value == null ? 0 : Keys.longAt(value, 0);
  }

  /// Returns the authorized Add with this id that made a key an invitation or a node.
  public @Nullable LimitedAdd limited(Hash chat, Address key, Hash add) {
    byte[] row = GroupKeys.of(chat, GroupKeys.LIMITED, key, add);
    byte[] value = database.get(Column.MEMBERS, row);
    return value == null ? null : LimitedRow.decode(row, value);
  }

  /// The Adds of a key as invitation or node.
  public Stream<LimitedAdd> limited(Hash chat, Address key) {
    return scan(GroupKeys.of(chat, GroupKeys.LIMITED, key), LimitedRow::decode);
  }

  /// The Adds of all invitations and nodes by their key, from `first` on if it is not null.
  public Stream<LimitedAdd> allLimited(Hash chat, @Nullable Address first) {
    byte[] prefix = GroupKeys.prefix(chat, GroupKeys.LIMITED);
    return scan(
        prefix,
        first == null ? prefix : GroupKeys.of(chat, GroupKeys.LIMITED, first),
        LimitedRow::decode);
  }

  /// The invitations of which a key is the author or the inviter, by their key.
  public Stream<LimitedAdd> madeBy(Hash chat, Address maker) {
    return scan(GroupKeys.of(chat, GroupKeys.MADE, maker), (key, _) -> key)
        .map(key -> limited(chat, GroupKeys.addressOf(key), GroupKeys.opOf(key)))
        .filter(Objects::nonNull);
  }

  /// Whether an add of a link is an admin's op in a roster, and has the term `approval`.
  public boolean needsApproval(Hash chat, Hash link) {
    return database.get(Column.MEMBERS, GroupKeys.of(chat, GroupKeys.APPROVAL, link)) != null;
  }

  /// Returns the limited ops that an Add authorizes, each with its target.
  public Stream<Map.Entry<Hash, Address>> addedBy(Hash chat, Hash add) {
    return scan(
        GroupKeys.of(chat, GroupKeys.ADDED, add),
        (key, target) -> Map.entry(GroupKeys.opOf(key), Address.of(target)));
  }

  /// The ids of an author's ops, except Creates.
  public Stream<Hash> signedBy(Hash chat, Address author) {
    return ids(GroupKeys.of(chat, GroupKeys.AUTHOR, author));
  }

  /// The ids of an author's ops that give up a role.
  public Stream<Hash> leavesOf(Hash chat, Address author) {
    return ids(GroupKeys.leavesOf(chat, author));
  }

  /// The ids of the bans of a user that are in force. In a closed group, newer links bypass them.
  public Stream<Hash> bansOf(Hash chat, Address user) {
    return ids(GroupKeys.of(chat, GroupKeys.BAN, user));
  }

  public boolean hasBan(Hash chat, Address user) {
    return bansOf(chat, user).findAny().isPresent();
  }

  public Stream<Address> bannedUsers(Hash chat) {
    return scan(GroupKeys.prefix(chat, GroupKeys.BAN), (key, _) -> GroupKeys.userOf(key))
        .distinct();
  }

  /// The ids of a roster's stored Adds of a person, whether authorized or not.
  public Stream<Hash> rosterAddsOf(Hash roster, Address person) {
    return ids(GroupKeys.of(roster, GroupKeys.ROSTER_ADD, person));
  }

  /// Returns the invitation that authorizes a grant; null if an admin signed the grant.
  public @Nullable LimitedAdd linkOf(Hash chat, Grant grant) {
    OpPosition opPosition = grant.isAdmin() ? null : opPosition(chat, grant.seniority().op());
    return opPosition == null || opPosition.prev().size() != 1
        ? null
        : limited(chat, grant.by(), opPosition.prev().getFirst());
  }

  /// Returns the former admins, junior to the given seniority, whose authority has no terminator
  /// yet.
  public Stream<Address> leftAfter(Hash chat, Seniority seniority) {
    return scan(
        GroupKeys.prefix(chat, GroupKeys.LEFT),
        GroupKeys.seniority(chat, GroupKeys.LEFT, seniority),
        (_, user) -> Address.of(user));
  }

  /// The authors of the ops that give up a role and name this op.
  public Stream<Address> leaversNaming(Hash chat, Hash op) {
    return scan(GroupKeys.of(chat, GroupKeys.NAMED, op), (key, _) -> GroupKeys.addressOf(key));
  }

  /// Whether a key has an authorized Add, in any role, revoked or not.
  public boolean hasAdd(Hash chat, Address key) {
    return database.get(Column.MEMBERS, GroupKeys.member(chat, key)) != null
        || limited(chat, key).findAny().isPresent();
  }

  /// The op ids at the end of the keys that begin with a prefix.
  public Stream<Hash> ids(byte[] prefix) {
    return scan(prefix, (key, _) -> GroupKeys.opOf(key));
  }

  <T> Stream<T> scan(byte[] prefix, BiFunction<byte[], byte[], T> read) {
    return scan(prefix, prefix, read);
  }

  /// Reads the rows with a prefix lazily, a page at a time, so the stream need not be closed.
  <T> Stream<T> scan(byte[] prefix, byte[] first, BiFunction<byte[], byte[], T> read) {
    Iterator<T> rows = new PagedRows<>(database, prefix, first, read);
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(rows, Spliterator.ORDERED), false)
        .peek(_ -> scannedRows.increment());
  }

  public static MemberOp decode(byte[] op) {
    return (MemberOp) RecordCodec.decode(Domain.MEMBERS, op);
  }

  /// All rows that are derived from one user's membership.
  public static Map<Bytes, byte[]> rowsOf(Hash chat, Address user, Membership membership) {
    Map<Bytes, byte[]> rows = new HashMap<>();
    if (membership.grants().isEmpty()) {
      return rows;
    }
    MemberRow row = MemberRow.of(membership);
    rows.put(Bytes.of(GroupKeys.member(chat, user)), row.encode());
    for (Membership.RoleChange roleChange : membership.roleChanges()) {
      byte[] role = {(byte) (roleChange.role() == null ? -1 : roleChange.role().ordinal())};
      rows.put(Bytes.of(GroupKeys.statusOf(chat, user, roleChange.from())), role);
    }
    if (row.rank() != null) {
      rows.put(Bytes.of(GroupKeys.seniority(chat, GroupKeys.ADMIN, row.rank())), user.view());
    }
    for (Grant grant : membership.grants()) {
      if (grant.hasAuthority() && !grant.isOpen()) {
        rows.put(
            Bytes.of(GroupKeys.seniority(chat, GroupKeys.LEFT, grant.seniority())), user.view());
      }
    }
    return rows;
  }

  /// All rows that are derived from one Add of an invitation or a node.
  public static Map<Bytes, byte[]> rowsOf(Hash chat, LimitedAdd add) {
    Map<Bytes, byte[]> rows = new HashMap<>();
    rows.put(
        Bytes.of(GroupKeys.of(chat, GroupKeys.LIMITED, add.key(), add.id())),
        LimitedRow.encode(add));
    for (Address maker : add.makers()) {
      rows.put(Bytes.of(GroupKeys.of(chat, GroupKeys.MADE, maker, add.key(), add.id())), NOTHING);
    }
    if (add.role() == Role.NODE && add.isOpen()) {
      rows.put(Bytes.of(GroupKeys.of(chat, GroupKeys.NODE, add.key(), add.id())), NOTHING);
    }
    return rows;
  }

  /// Returns the rows derived from an authorized op, apart from those of its target.
  public static Map<Bytes, byte[]> rowsOf(
      Hash chat, ChatKind kind, GroupOp op, Seniority seniority, boolean isLimitedOp) {
    if (isLimitedOp) {
      return Map.of(
          Bytes.of(GroupKeys.of(chat, GroupKeys.ADDED, op.prev().getFirst(), op.id())),
          op.target().view());
    }
    if (kind != ChatKind.NETWORK || op.terms().isEmpty()) {
      return Map.of();
    }
    if (op.type() == OpType.ADD && op.role() == Role.INVITATION) {
      Map<Bytes, byte[]> rows = new HashMap<>();
      if (op.replaces() != null) {
        rows.put(Bytes.of(GroupKeys.of(chat, GroupKeys.REPLACED, op.replaces(), op.id())), NOTHING);
      }
      if (op.terms().has(Term.APPROVAL)) {
        rows.put(Bytes.of(GroupKeys.of(chat, GroupKeys.APPROVAL, op.id())), NOTHING);
      }
      return rows;
    }
    return switch (op.type()) {
      case CONFIGURE ->
          Map.of(
              Bytes.of(GroupKeys.seniority(chat, GroupKeys.CONFIGURE, seniority)),
              op.terms().bytes().view());
      case PURGE ->
          Map.of(Bytes.of(GroupKeys.seniority(chat, GroupKeys.PURGE, seniority)), NOTHING);
      default -> Map.of();
    };
  }

  /// The rows of an op that waits for a missing ancestor.
  public static Map<Bytes, byte[]> rowsOfWaiting(Hash chat, Hash op, Hash missing) {
    return Map.of(
        Bytes.of(GroupKeys.waiting(chat, missing, op)),
        NOTHING,
        Bytes.of(GroupKeys.of(chat, GroupKeys.BLOCKED, op)),
        missing.view());
  }

  public static Map<Bytes, byte[]> rowsOfBan(Hash chat, GroupOp ban) {
    return Map.of(Bytes.of(GroupKeys.of(chat, GroupKeys.BAN, ban.target(), ban.id())), NOTHING);
  }

  public static Map<Bytes, byte[]> rowsOfDeletion(Hash chat, GroupOp leave) {
    return Map.of(Bytes.of(GroupKeys.deletion(chat, leave)), NOTHING);
  }

  /// Returns the rows of an authorized join, if it consents to succeed the link's old key.
  public static Map<Bytes, byte[]> rowsOfSuccession(Hash roster, GroupOp link, GroupOp join) {
    Address old = link.replaces();
    if (old == null || !Consent.isInJoin(roster, old, join)) {
      return Map.of();
    }
    Address key = join.target();
    return Map.of(
        Bytes.of(GroupKeys.of(roster, GroupKeys.SUCCESSION, old, link.id(), key, join.id())),
        NOTHING,
        Bytes.of(GroupKeys.of(roster, GroupKeys.PREDECESSOR, key, old, join.id())),
        NOTHING);
  }
}
