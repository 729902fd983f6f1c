package dev.parley.node.store.purge;

import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.GroupKeys;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import org.jspecify.annotations.Nullable;

/// Decides which records the store's purges currently cover. Any thread may read; the [Purger]
/// keeps it up to date.
public final class PurgeFilter implements Purges.Context {

  private final GroupRows groups;
  private final RosterRows roster;
  private volatile Purges authorized = Purges.NONE;

  /// The purges whose records may still be stored.
  private volatile Purges unswept = Purges.NONE;

  public PurgeFilter(Database database) {
    groups = new GroupRows(database);
    roster = new RosterRows(database);
  }

  void set(Purges authorized, Purges unswept) {
    this.authorized = authorized;
    this.unswept = unswept;
  }

  /// Whether a purge covers a record, which then must not be stored.
  public boolean covers(SignedRecord record) {
    return authorized.covers(record, this);
  }

  /// Whether a purge names this chat.
  public boolean coversChat(Hash chat) {
    return authorized.chats().contains(chat);
  }

  /// Whether a purge names this file.
  public boolean coversFile(FileRef file) {
    return authorized.named().contains(file.purgeId());
  }

  /// Whether there are purged records that are not deleted yet.
  public boolean isHiding() {
    return !unswept.isEmpty();
  }

  /// Whether a stored record must not be served, as it only waits for its deletion.
  public boolean hides(SignedRecord stored) {
    return unswept.covers(stored, this);
  }

  @Override
  public boolean isStranger(Address key) {
    return roster.statusOf(key) == RosterStatus.STRANGER;
  }

  @Override
  public @Nullable MemberOp create(Hash chat) {
    // Read the index of creates, because the group's row may be stale until a replay.
    Hash id = groups.ids(GroupKeys.prefix(chat, GroupKeys.CREATE)).findFirst().orElse(null);
    return id == null ? null : groups.op(chat, id);
  }
}
