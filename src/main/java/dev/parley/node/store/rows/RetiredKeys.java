package dev.parley.node.store.rows;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Consent;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.People;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads which keys of the roster are retired, and which keys have succeeded them. The rules are in
/// the documentation of the protocol, under "Key revocation".
public final class RetiredKeys {

  /// The maximum number of replaced keys that are loaded. Each takes an admin's op.
  private static final int MAX_SUCCESSIONS = 10_000;

  /// The maximum number of consents to verify for one join. Honest devices sign one for a key.
  private static final int MAX_CONSENTS = 16;

  private final GroupRows groups;
  private final @Nullable Hash roster;

  public RetiredKeys(Database database) {
    this.groups = new GroupRows(database);
    this.roster = database.options().network();
  }

  public boolean contains(Address key) {
    return retiredBy(key) != null;
  }

  /// Whether a key is excluded from the network regardless of its joins: it is retired, has left,
  /// or was removed.
  public boolean isLockedOut(Address key) {
    return roster != null && hasLeftOrWasRemoved(key) && !isHeldByAdmin(key) || contains(key);
  }

  /// Whether a key has left or was removed, even if the revoked add has since become unauthorized.
  private boolean hasLeftOrWasRemoved(Address key) {
    return groups.member(rosterId(), key).hasLostRole() || groups.hasBan(rosterId(), key);
  }

  /// An op that retires a key.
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

  /// A key's leaves with a successor: one for each of the first two successors.
  public List<Hash> leavesOf(Address key) {
    byte[] prefix = GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, key);
    byte[] one = firstKey(prefix, prefix);
    if (one == null) {
      return List.of();
    }
    byte[] other = firstKey(prefix, behind(one, prefix.length + Address.LENGTH));
    return Stream.of(one, other).filter(Objects::nonNull).map(GroupKeys::opOf).toList();
  }

  /// The next key that has named a successor, from the start if `after` is null.
  public @Nullable Address nextLeaver(@Nullable Address after) {
    byte[] prefix = GroupKeys.prefix(rosterId(), GroupKeys.SUCCESSOR);
    byte[] from = after == null ? prefix : GroupKeys.of(rosterId(), GroupKeys.SUCCESSOR, after);
    byte[] row = firstKey(prefix, after == null ? from : behind(from, from.length));
    return row == null ? null : GroupKeys.userOf(row);
  }

  private byte @Nullable [] firstKey(byte[] prefix, byte[] from) {
    return groups.scan(prefix, from, (key, _) -> key).findFirst().orElse(null);
  }

  /// A position after all rows that begin with the first bytes of a key.
  private static byte[] behind(byte[] key, int length) {
    byte[] behind = Arrays.copyOf(key, length + Address.LENGTH + Hash.LENGTH + 1);
    Arrays.fill(behind, length, behind.length, (byte) 0xff);
    return behind;
  }

  /// Returns the keys whose leaves name a key as their successor, with its consent.
  public Set<Address> namersOf(Address successor) {
    return groups
        .ids(GroupKeys.of(rosterId(), GroupKeys.NAMED_SUCCESSOR, successor))
        .limit(MAX_CONSENTS)
        .map(leave -> GroupOp.of(requireNonNull(groups.op(rosterId(), leave))))
        .filter(leave -> Consent.isInLeave(rosterId(), leave))
        .map(GroupOp::author)
        .collect(Collectors.toSet());
  }

  /// Returns the next key of a retired key: the only key that has joined, with its consent, by the
  /// youngest replacement link that has such a join.
  public Optional<Address> nextKey(Address old) {
    if (!contains(old)) {
      return Optional.empty();
    }
    return groups
        .ids(GroupKeys.of(rosterId(), GroupKeys.REPLACED, old))
        .filter(link -> first(joinsOf(old, link)) != null)
        .flatMap(link ->
            Stream.ofNullable(groups.opPosition(rosterId(), link))
                .map(position -> position.seniority(link)))
        .max(Comparator.naturalOrder())
        .flatMap(link -> onlyTarget(joinsOf(old, link.op())));
  }

  private byte[] joinsOf(Address old, Hash link) {
    return GroupKeys.of(rosterId(), GroupKeys.SUCCESSION, old, link);
  }

  private Optional<Address> onlyTarget(byte[] joins) {
    return Optional.ofNullable(firstKey(joins, joins))
        .filter(one -> firstKey(joins, behind(one, joins.length + Address.LENGTH)) == null)
        .map(GroupKeys::addressOf);
  }

  /// Returns the keys whose chain of next keys leads to a key, the latest first.
  public List<Address> earlierKeys(Address key) {
    List<Address> keys = new ArrayList<>(List.of(key));
    for (int i = 0; roster != null && i < keys.size() && keys.size() <= Limits.KEY_CHANGES; i++) {
      Optional<Address> later = Optional.of(keys.get(i));
      groups
          .scan(
              GroupKeys.of(roster, GroupKeys.PREDECESSOR, keys.get(i)),
              (row, _) -> GroupKeys.addressOf(row))
          .limit(Limits.KEY_CHANGES)
          .filter(old -> !keys.contains(old) && nextKey(old).equals(later))
          .forEach(keys::add);
    }
    return List.copyOf(keys.subList(1, keys.size()));
  }

  /// Loads all successions.
  public People people() {
    Map<Address, Address> successors = new HashMap<>();
    groups
        .scan(GroupKeys.prefix(rosterId(), GroupKeys.REPLACED), (row, _) -> GroupKeys.userOf(row))
        .distinct()
        .limit(MAX_SUCCESSIONS)
        .forEach(old -> nextKey(old).ifPresent(next -> successors.put(old, next)));
    return new People(successors);
  }

  private Hash rosterId() {
    return requireNonNull(roster, "the node is not private");
  }
}
