package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Consent;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.People;
import dev.parley.protocol.records.MemberOp;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads which keys of the roster are retired, and which have followed them. The rules are in the
 * documentation of the protocol, under "Key revocation".
 */
public final class RetiredKeys {

  /**
   * The maximum number of replaced and confirmed keys that are loaded. Each takes an admin's op.
   */
  private static final int MAX_SUCCESSIONS = 10_000;

  private final GroupRows groups;
  private final @Nullable Hash roster;

  public RetiredKeys(Database database) {
    this.groups = new GroupRows(database);
    this.roster = database.options().network();
  }

  public boolean contains(Address key) {
    return retiredBy(key) != null;
  }

  /**
   * Whether a key is excluded from the network regardless of its joins: it is retired, has left, or
   * was removed.
   */
  public boolean isLockedOut(Address key) {
    return roster != null && hasLeftOrWasRemoved(key) && !isHeldByAdmin(key) || contains(key);
  }

  /**
   * Whether a key has left or was removed, even if the revoked add has since become unauthorized.
   */
  private boolean hasLeftOrWasRemoved(Address key) {
    return groups.member(rosterId(), key).hasLostRole() || groups.hasBan(rosterId(), key);
  }

  /** An op that retires a key. */
  public @Nullable Hash retiredBy(Address key) {
    if (roster == null) {
      return null;
    }
    Hash leave = first(GroupKeys.of(roster, GroupKeys.SUCCESSOR, key));
    if (leave != null) {
      return leave;
    }
    Hash invitation = first(GroupKeys.of(roster, GroupKeys.REPLACED, key));
    return invitation == null || isHeldByAdmin(key) ? null : invitation;
  }

  /** Whether an admin's invitation replaces the key. */
  public boolean isReplaced(Address key) {
    return first(GroupKeys.of(rosterId(), GroupKeys.REPLACED, key)) != null;
  }

  private @Nullable Hash first(byte[] prefix) {
    return groups.ids(prefix).findFirst().orElse(null);
  }

  private boolean isHeldByAdmin(Address key) {
    MemberRow row = groups.member(rosterId(), key);
    if (row.membership() == null) {
      return row.isAdmin()
          || row.isMember()
              && groups.limited(rosterId(), requireNonNull(row.by())).findAny().isEmpty();
    }
    return row.membership().grants().stream()
        .anyMatch(grant -> grant.isOpen() && groups.linkOf(rosterId(), grant) == null);
  }

  /** A key's leaves with a successor: one for each of the first two successors. */
  public List<Hash> leavesOf(Address key) {
    byte[] prefix = GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, key);
    byte[] one = firstKey(prefix, prefix);
    if (one == null) {
      return List.of();
    }
    byte[] other = firstKey(prefix, behind(one, prefix.length + Address.LENGTH));
    return Stream.of(one, other).filter(Objects::nonNull).map(GroupKeys::opOf).toList();
  }

  /** The next key that has named a successor, from the start if {@code after} is null. */
  public @Nullable Address nextLeaver(@Nullable Address after) {
    byte[] prefix = GroupKeys.prefix(rosterId(), GroupKeys.SUCCESSOR);
    byte[] from = after == null ? prefix : GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, after);
    byte[] row = firstKey(prefix, after == null ? from : behind(from, from.length));
    return row == null ? null : GroupKeys.userOf(row);
  }

  private byte @Nullable [] firstKey(byte[] prefix, byte[] from) {
    return groups.scan(prefix, from, (key, none) -> key).findFirst().orElse(null);
  }

  /** A position after all rows that begin with the first bytes of a key. */
  private static byte[] behind(byte[] key, int length) {
    byte[] behind = Arrays.copyOf(key, length + Address.LENGTH + Hash.LENGTH + 1);
    Arrays.fill(behind, length, behind.length, (byte) 0xff);
    return behind;
  }

  /**
   * Returns the add that first admitted a key. The result is also null if its grants overflow their
   * row.
   */
  public @Nullable Grant firstGrant(Address key) {
    Membership its = groups.member(rosterId(), key).membership();
    return its == null
        ? null
        : its.grants().stream().min(Comparator.comparingLong(Grant::from)).orElse(null);
  }

  /** Returns the key that this key has succeeded. */
  public @Nullable Address predecessor(Address key) {
    Grant first = firstGrant(key);
    if (first == null) {
      return null;
    }
    LimitedAdd link = groups.linkOf(rosterId(), first);
    Address old = link == null ? first.by() : link.maker();
    return first(GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, old, key)) == null ? null : old;
  }

  /** The earlier keys of the same person, latest first. */
  public List<Address> predecessors(Address key) {
    return chain(key, this::predecessor);
  }

  /** Returns a user's earlier keys, including those that an admin has replaced. */
  public List<Address> earlierKeys(Address key) {
    return chain(
        key, one -> Optional.ofNullable(replacedKey(one)).orElseGet(() -> predecessor(one)));
  }

  /** Returns the key that an admin's link has replaced, if this key is the link's only invitee. */
  private @Nullable Address replacedKey(Address key) {
    Grant first = firstGrant(key);
    LimitedAdd link = first == null ? null : groups.linkOf(rosterId(), first);
    MemberOp add = link == null || link.used() != 1 ? null : groups.op(rosterId(), link.id());
    Address old = add == null ? null : GroupOp.of(add).replaces();
    return link != null
            && old != null
            && first(GroupKeys.of(rosterId(), GroupKeys.REPLACED, old, link.id())) != null
            && contains(old)
        ? old
        : null;
  }

  /** Loads the confirmed successions. */
  public People people() {
    Map<Address, Address> successors = new HashMap<>();
    Stream.concat(oldKeys(GroupKeys.REPLACED), oldKeys(GroupKeys.CONFIRMED))
        .distinct()
        .limit(MAX_SUCCESSIONS)
        .forEach(old -> confirmedSuccessor(old).ifPresent(next -> successors.put(old, next)));
    return new People(successors);
  }

  private Stream<Address> oldKeys(byte form) {
    return groups.scan(GroupKeys.prefix(rosterId(), form), (key, value) -> GroupKeys.userOf(key));
  }

  /** Returns a key's next key, if an admin has confirmed it by an invitation or a configure. */
  public Optional<Address> confirmedSuccessor(Address old) {
    if (!contains(old) || groups.member(rosterId(), old).equals(MemberRow.STRANGER)) {
      return Optional.empty();
    }
    if (isReplaced(old)) {
      return groups
          .ids(GroupKeys.of(rosterId(), GroupKeys.REPLACED, old))
          .flatMap(
              link ->
                  Stream.ofNullable(groups.opPosition(rosterId(), link))
                      .map(position -> position.seniority(link)))
          .filter(link -> groups.addedBy(rosterId(), link.op()).findAny().isPresent())
          .max(Comparator.naturalOrder())
          .flatMap(link -> onlyInvitee(old, link.op()));
    }
    return groups
        .scan(GroupKeys.of(rosterId(), GroupKeys.CONFIRMED, old), (key, next) -> Address.of(next))
        .reduce((older, younger) -> younger);
  }

  /** Returns the only key that has joined by a replacement link, if it was new or has consented. */
  private Optional<Address> onlyInvitee(Address old, Hash link) {
    Map<Hash, Address> joins =
        groups
            .addedBy(rosterId(), link)
            .limit(MemberRow.MAX_GRANTS + 1)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    if (joins.size() > MemberRow.MAX_GRANTS || Set.copyOf(joins.values()).size() != 1) {
      return Optional.empty();
    }
    Address key = joins.values().iterator().next();
    Grant first = firstGrant(key);
    boolean wasNew = first != null && joins.containsKey(first.seniority().op());
    return wasNew || hasConsented(old, key) ? Optional.of(key) : Optional.empty();
  }

  private boolean hasConsented(Address old, Address successor) {
    Hash leave = first(GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, old, successor));
    return leave != null && Consent.isGiven(requireNonNull(groups.op(rosterId(), leave)));
  }

  private List<Address> chain(Address key, UnaryOperator<Address> before) {
    return roster == null
        ? List.of()
        : Stream.iterate(before.apply(key), Objects::nonNull, before)
            .limit(Limits.KEY_CHANGES)
            .distinct()
            .filter(earlier -> !earlier.equals(key))
            .toList();
  }

  private Hash rosterId() {
    return requireNonNull(roster, "the node is not private");
  }
}
