package dev.parley.node.roster;

import dev.parley.base.async.Alarm;
import dev.parley.base.async.AsyncLoop;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.JoinBudget;
import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.ListedGroup.Task;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Maintains the listed groups that this node has created: mirrors the network's admins, and
/// removes banned users and former members of the network. The tasks derive from the store's state,
/// so an interrupted pass loses nothing. Confined to one Vert.x context.
final class ListedGroupMaintenance {

  private static final Logger LOG = LoggerFactory.getLogger(ListedGroupMaintenance.class);

  /// The debounce delay: changes within it share one maintenance pass.
  private static final long DELAY_MS = 100;

  private static final long RETRY_MS = 5_000;
  private static final long STATE_TIMEOUT_MS = 5_000;

  /// The maximum number of queued changed groups. Beyond it, a pass checks all groups that this
  /// node maintains.
  private static final int MAX_CHANGED = 1_000;

  private final LocalNode node;
  private final Hash network;
  private final SigningKey key;
  private final ReaderClient reader;
  private final P2pClient peers;
  private final Alarm alarm;
  private final Set<Hash> changed = new HashSet<>();
  private final JoinBudget strangers = new JoinBudget();
  private boolean isAllChanged = true;
  private boolean isRunning;
  private boolean runsAgain;
  private long lastRemoval;
  private String lastFailure = "";

  ListedGroupMaintenance(LocalNode node, Hash network, SigningKey key) {
    this.node = node;
    this.network = network;
    this.key = key;
    reader = new ReaderClient(node.vertx(), node.addresses(), 1);
    peers = new P2pClient(node.vertx(), node.addresses(), System::nanoTime);
    alarm = Alarm.of(node.vertx(), this::run);
  }

  /// The first pass waits, so that the node has met its peers and knows if it is catching up.
  Future<Void> start() {
    alarm.within(RETRY_MS);
    return node.vertx()
        .eventBus()
        .<Committed>consumer(node.addresses().committedOps(), stored -> note(stored.body()))
        .completion();
  }

  void rosterChanged(RosterSummary roster) {
    if (roster.lastRemoval() != lastRemoval) {
      lastRemoval = roster.lastRemoval();
      isAllChanged = true;
      alarm.within(DELAY_MS);
    }
  }

  private void note(Committed stored) {
    for (SignedRecord record : stored.records()) {
      if (record instanceof MemberOp op) {
        if (!op.chat().equals(network) && changed.size() < MAX_CHANGED) {
          changed.add(op.chat());
        } else if (!op.chat().equals(network)
            || op.role() == Role.ADMIN
            || op.role() == Role.NODE) {
          isAllChanged = true;
        }
        alarm.within(DELAY_MS);
      }
    }
  }

  private void run() {
    runsAgain = isRunning;
    if (isRunning || !isAllChanged && changed.isEmpty()) {
      return;
    }
    isRunning = true;
    peers
        .currentState(STATE_TIMEOUT_MS)
        .compose(state -> state.catchingUp() ? Future.succeededFuture() : pass())
        .onComplete(done -> {
          isRunning = false;
          if (done.failed()) {
            isAllChanged = true;
            report(done.cause());
          }
          if (isAllChanged || !changed.isEmpty()) {
            alarm.within(runsAgain ? DELAY_MS : RETRY_MS);
          }
        });
  }

  private Future<Void> pass() {
    Query.MaintenanceOf query =
        new Query.MaintenanceOf(key.address(), isAllChanged ? null : List.copyOf(changed));
    isAllChanged = false;
    changed.clear();
    return reader
        .ask(query)
        .compose(maintenance -> {
          changed.addAll(maintenance.later());
          // A failure in one group does not abort the others.
          return AsyncLoop.forEach(
              maintenance.tasks(),
              task ->
                  carryOut(task)
                      .otherwise(failure -> {
                        changed.add(task.chat());
                        report(failure);
                        return null;
                      }));
        });
  }

  private Future<Void> carryOut(Task task) {
    OpWriter ops = new OpWriter(node, task.chat(), key);
    return switch (task.action()) {
      case ADD_LINK ->
          ops.make(Change.invite(ListedGroupOps.linkKey(task.chat()).address(), Terms.NONE));
      case CONFIRM -> ops.make(Change.configure(Terms.NONE));
      case APPOINT_SENIOR ->
          ops.makeAfter(task.create(), task.kind(), Change.add(task.requirePerson(), Role.ADMIN));
      case APPOINT -> ops.make(Change.add(task.requirePerson(), Role.ADMIN));
      case DEMOTE, UNBAN -> ops.make(Change.add(task.requirePerson(), Role.MEMBER));
      case REMOVE -> ops.make(Change.remove(task.requirePerson(), Role.MEMBER));
      case REMOVE_STRANGER ->
          mayRemoveStranger()
              ? ops.make(Change.remove(task.requirePerson(), Role.MEMBER))
              : Future.succeededFuture();
    };
  }

  /// Rate-limits removals of strangers. A removal makes the join that it references permanent, so a
  /// flood is left to an admin's undo.
  private boolean mayRemoveStranger() {
    try {
      strangers.spend(1, node.clock().millis());
      return true;
    } catch (ManyJoinsException _) {
      return false;
    }
  }

  private void report(Throwable failure) {
    if (!failure.toString().equals(lastFailure)) {
      lastFailure = failure.toString();
      LOG.warn("cannot update a listed group, and will try again: {}", failure.getMessage());
    }
  }
}
