package dev.parley.node.store.write;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.rows.FileRows;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import java.util.Collections;
import java.util.Set;

/// Decides which records may use the free space that `min_free_disk_mb` keeps. After a flood has
/// filled the disks, an admin's removal and purge must still be stored at every node, or the
/// network could not recover. Confined to the writer's thread.
///
/// Any op of the roster may use the first half, and so may the withdrawal of a file, which frees
/// space. A hostile node can make any number of those, so the rest is for the ops of admins, and
/// for the ops without which these cannot be applied.
final class DiskReserve {

  /// The maximum number of tracked parents of admins' ops, which may also use the disk reserve.
  private static final int MAX_NEEDED = 16_384;

  private final RosterRows roster;
  private final FileRows files;
  private final StoreHealth health;
  private final Set<Hash> needed = Collections.newSetFromMap(new BoundedMap<>(MAX_NEEDED));

  DiskReserve(Database database, StoreHealth health) {
    this.roster = new RosterRows(database);
    this.files = new FileRows(database);
    this.health = health;
  }

  boolean admits(SignedRecord record) {
    if (record instanceof FileRecord file && file.isWithdrawal()) {
      FileRecord first = files.first(file.ref());
      return first != null && !first.isWithdrawal() && health.hasHalfOfReserve();
    }
    if (!(record instanceof MemberOp op) || !op.chat().equals(roster.id())) {
      return false;
    }
    if (needed.contains(op.key()) || roster.statusOf(op.author()) == RosterStatus.ADMIN) {
      // Missing parents arrive with the next sync session, and may then use the reserve too.
      needed.addAll(op.prev());
      return true;
    }
    return health.hasHalfOfReserve();
  }
}
