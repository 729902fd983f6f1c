package dev.parley.client.e2ee;

import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.CborOutput;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.membership.GroupState;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Records the new readers of a group until the user has been notified. It diffs the readers after
/// each change, since an op can be backdated, and an invalidated removal or a roster change creates
/// a reader without any add. The methods block.
final class ReaderLog {

  /// A user's access to a group. The ordinals are persisted, so do not reorder the constants.
  private enum Access {
    NONE,
    /// A member who gets no keys because of the roster.
    EXCLUDED,
    READER
  }

  /// @param arrivedMs when the user was found to be a new reader; 0 if there is nothing to report
  private record Row(Access access, long arrivedMs) {}

  private final GroupCache disk;
  private final LongSupplier clock;

  ReaderLog(GroupCache disk, LongSupplier clock) {
    this.disk = disk;
    this.clock = clock;
  }

  /// Compares the members with the previous ones. The first call for a group starts its log.
  void noteMembers(Hash chat, GroupState state) {
    if (state.group() == null || state.group().kind() == ChatKind.NETWORK) {
      return;
    }
    change(
        chat,
        rows -> {
          long nowMs = rows.isEmpty() ? 0 : clock.getAsLong();
          rows.replaceAll((user, row) ->
              state.membership(user).isMember() ? row : new Row(Access.NONE, row.arrivedMs));
          state
              .users()
              .forEach((user, membership) -> {
                Row row = rows.get(user);
                if (membership.isMember() && (row == null || row.access == Access.NONE)) {
                  rows.put(user, new Row(Access.READER, nowMs));
                } else if (row == null
                    && !membership.grants().stream().allMatch(state::isIneffectiveJoin)) {
                  // Records a user who has both joined and left since the last comparison.
                  rows.put(user, new Row(Access.NONE, nowMs));
                }
              });
        });
  }

  /// Notes which of the members get keys.
  void noteReaders(Hash chat, GroupState state, Set<Address> readers) {
    noteMembers(chat, state);
    change(
        chat,
        rows ->
            rows.replaceAll((user, row) -> {
              if (readers.contains(user)) {
                return row.access == Access.READER
                    ? row
                    : new Row(Access.READER, clock.getAsLong());
              }
              return row.access == Access.NONE ? row : new Row(Access.EXCLUDED, row.arrivedMs);
            }));
  }

  /// Returns the unreported arrivals of some users, oldest first, and marks them as reported.
  List<NewReader> take(Hash chat, Predicate<Address> users) {
    Map<Address, NewReader> taken = new TreeMap<>();
    change(
        chat,
        rows ->
            rows.replaceAll((user, row) -> {
              if (row.arrivedMs == 0 || !users.test(user)) {
                return row;
              }
              taken.put(
                  user,
                  new NewReader(
                      user, Instant.ofEpochMilli(row.arrivedMs), row.access == Access.READER));
              return new Row(row.access, 0);
            }));
    return taken.values().stream().sorted(Comparator.comparing(NewReader::learned)).toList();
  }

  private void change(Hash chat, Consumer<Map<Address, Row>> edit) {
    try {
      disk.readers(chat)
          .update(old -> {
            Map<Address, Row> rows = decode(old);
            edit.accept(rows);
            return encode(rows);
          });
    } catch (StorageException | RefusedException _) {
      // Ignores the failed write, so that a full disk does not prevent chatting. The next
      // comparison finds the same change.
    }
  }

  private static Bytes encode(Map<Address, Row> rows) {
    CborOutput out = new CborOutput(32 * rows.size());
    rows.forEach(
        (user, row) -> out.bytes(user.toArray()).uint(row.access.ordinal()).uint(row.arrivedMs));
    return Bytes.of(out.toArray());
  }

  private static Map<Address, Row> decode(Bytes content) {
    Map<Address, Row> rows = new LinkedHashMap<>();
    Access[] kinds = Access.values();
    for (CborReader in = new CborReader(content.view()); !in.atEnd(); ) {
      rows.put(
          Address.of(in.bytes(Address.LENGTH)),
          new Row(kinds[in.uint(kinds.length - 1)], in.uint()));
    }
    return rows;
  }
}
