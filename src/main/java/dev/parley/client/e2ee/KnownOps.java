package dev.parley.client.e2ee;

import dev.parley.client.groups.History;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The ops of one group in memory. Adding one takes constant time, since they are resolved on
/// demand. Thread-safe.
final class KnownOps {
  private final Set<Hash> ids = ConcurrentHashMap.newKeySet();
  private final List<MemberOp> appended = new ArrayList<>();
  private History history;
  private ResolvedOps lastResolved = ResolvedOps.NONE;

  /// The cached group, which is cleared when it is out of date.
  private @Nullable VerifiedGroup group;

  KnownOps(History history) {
    this.history = history;
    history.ops().forEach(op -> ids.add(op.key()));
  }

  KnownOps(VerifiedGroup group) {
    this(group.history());
    this.group = group;
    lastResolved = group.resolved();
  }

  /// Whether all these ops are known. Lock-free, so an event loop may call it.
  boolean hasAll(List<Hash> ops) {
    return ids.containsAll(ops);
  }

  /// Adds an op, and returns whether it is new.
  synchronized boolean add(MemberOp op) {
    if (!ids.add(op.key())) {
      return false;
    }
    appended.add(op);
    group = null;
    return true;
  }

  synchronized History history() {
    if (!appended.isEmpty()) {
      history = history.with(appended);
      appended.clear();
    }
    return history;
  }

  synchronized ResolvedOps lastResolved() {
    return lastResolved;
  }

  synchronized VerifiedGroup group() {
    if (group == null) {
      group = VerifiedGroup.of(history(), lastResolved);
      lastResolved = group.resolved();
    }
    return group;
  }
}
