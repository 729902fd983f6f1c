package dev.parley.store;

import dev.parley.protocol.Address;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Group;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Collects what a change of a group means to its users, for one write with the change: the ops that
 * clients are told of, who is something else by them, and the messages that came before the op by
 * which their author may write.
 */
final class GroupArrivals {

  /** The messages to look through for those that came too early, the newest of the group. */
  private static final int MAX_EARLY = 256;

  private record Change(MemberRow before, MemberRow now) {}

  private final Map<Address, Change> members = new LinkedHashMap<>();

  /** The listed ops with their targets. */
  private final Map<Hash, Address> ops = new LinkedHashMap<>();

  void member(Address user, MemberRow before, MemberRow now) {
    members.put(user, new Change(before, now));
  }

  /** An op that clients are told of. */
  void listed(Hash op, Address target) {
    ops.put(op, target);
  }

  /**
   * Adds the arrivals to a batch, before the rows of the members change.
   *
   * @param cause an op for those who are something else now, and are not the target of any
   */
  void addTo(Batch batch, Database database, Hash chat, Group group, Hash cause)
      throws RocksDBException {
    // Who is not a member any more learns that first, and then nothing else of the group.
    tell(batch, cause, false);
    for (Map.Entry<Hash, Address> op : ops.entrySet()) {
      batch.arrived(Domain.MEMBERS, op.getKey(), Tag.user(op.getValue()), Tag.group(chat));
    }
    tell(batch, cause, true);
    // Of those who could write before, all messages were visible.
    members.values().removeIf(change -> Visibility.mayWrite(group, change.before().role()));
    if (!members.isEmpty()) {
      for (Hash message : early(database, chat, group)) {
        batch.arrived(Domain.MESSAGES, message, Tag.group(chat), Tag.NONE);
      }
    }
  }

  /** Tells those whose role has changed by ops that are not about them. */
  private void tell(Batch batch, Hash cause, boolean areMembers) throws RocksDBException {
    for (Map.Entry<Address, Change> member : members.entrySet()) {
      Role now = member.getValue().now().role();
      boolean isChanged = now != member.getValue().before().role();
      if (isChanged && areMembers == (now != null) && !ops.containsValue(member.getKey())) {
        batch.arrived(Domain.MEMBERS, cause, Tag.user(member.getKey()), Tag.NONE);
      }
    }
  }

  /** The messages that nobody could see until now, the oldest first. */
  private List<Hash> early(Database database, Hash chat, Group group) {
    List<Hash> early = new ArrayList<>();
    byte[] place = MessageKeys.group(chat);
    try (RocksIterator rows = database.within(Column.MESSAGES);
        Visibility before = Visibility.of(database, group, chat)) {
      rows.seekForPrev(MessageKeys.end(place));
      for (int i = 0; i < MAX_EARLY && rows.isValid(); i++, rows.prev()) {
        byte[] key = rows.key();
        if (!Keys.startsWith(key, place)) {
          break;
        }
        byte[] value = rows.value();
        Change author = members.get(MessageValue.author(value));
        if (author != null
            && MessageValue.kind(value) == group.kind()
            && mayHaveWritten(group, author.now(), MessageKeys.hlcOf(key))
            && !before.allows(key, value)) {
          early.add(MessageKeys.idOf(key));
        }
      }
    }
    Collections.reverse(early);
    return early;
  }

  private static boolean mayHaveWritten(Group group, MemberRow author, long hlc) {
    return Visibility.mayWrite(group, author.role())
        || author.membership() != null
            && Visibility.mayWrite(group, author.membership().roleAt(hlc));
  }
}
