package dev.parley.node.store.group;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.GroupRow;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.RetiredKeys;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the summary of the roster current. Any thread may read it; the rest is for the writer's
/// thread.
public final class RosterTracker {

  private static final Logger LOG = LoggerFactory.getLogger(RosterTracker.class);

  private final GroupRows groups;
  private final RosterRows rows;
  private final WaitingList waitingList;
  private final List<Consumer<RosterSummary>> listeners = new CopyOnWriteArrayList<>();
  private volatile RosterSummary current;
  private boolean isChanged;
  private boolean hasRemoval;

  /// @param nowMs the wall clock, from which the first version derives
  public RosterTracker(Database database, long nowMs) {
    groups = new GroupRows(database);
    rows = new RosterRows(database);
    waitingList = new WaitingList(rows);
    long version = Hlc.of(nowMs, 0);
    current = rows.id() == null ? RosterSummary.NONE : read(version, version);
  }

  public RosterSummary current() {
    return current;
  }

  RetiredKeys retired() {
    return rows.retired();
  }

  /// Adds a listener. It is called on the writer's thread, after a change is written.
  public void onChange(Consumer<RosterSummary> listener) {
    listeners.add(listener);
  }

  /// Notes a change of any group's rows.
  void changed(Hash chat, boolean removes) {
    if (chat.equals(rows.id())) {
      isChanged = true;
      hasRemoval |= removes;
    }
  }

  /// Notes a change of a user's grants in any group.
  void membershipChanged(Hash chat, Address user) {
    if (chat.equals(rows.id())) {
      waitingList.membershipChanged(user);
    }
  }

  /// Notes the end of any group's replay, which may have changed all its rows.
  void replayed(Hash chat) {
    changed(chat, true);
    if (chat.equals(rows.id())) {
      waitingList.invalidate();
    }
  }

  boolean isWaitingListFull() {
    return waitingList.read().size() >= RosterRows.MAX_WAITING;
  }

  /// Notifies the listeners of pending roster changes. Call it after they are written.
  public void publish() {
    if (!isChanged) {
      return;
    }
    long version = current.version() + 1;
    RosterSummary next = read(version, hasRemoval ? version : current.lastRemoval());
    current = next;
    isChanged = false;
    hasRemoval = false;
    for (Consumer<RosterSummary> listener : listeners) {
      try {
        listener.accept(next);
      } catch (RuntimeException e) {
        LOG.error("a roster listener failed", e);
      }
    }
  }

  private RosterSummary read(long version, long lastRemoval) {
    Hash id = requireNonNull(rows.id());
    GroupRow row = groups.row(id);
    if (row == null) {
      return new RosterSummary(
          id, version, lastRemoval, "", null, 0, List.of(), rows.settings(), List.of());
    }
    Address root = requireNonNull(groups.op(id, row.created())).author();
    List<Address> waiting = waitingList.read();
    int people = row.members() - waiting.size() - (groups.role(id, root) == null ? 0 : 1);
    return new RosterSummary(
        id,
        version,
        lastRemoval,
        row.group().title(),
        root,
        people,
        waiting,
        rows.settings(),
        rows.nodes());
  }
}
