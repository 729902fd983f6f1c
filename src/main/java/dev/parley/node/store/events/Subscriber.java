package dev.parley.node.store.events;

import dev.parley.node.bus.events.Event;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A user who receives events.
final class Subscriber {

  /// A live stream, with the number that its listener gave it.
  record Stream(Listener listener, long number) {}

  private final Address user;
  private final Set<Hash> groups;
  private final List<Stream> streams = new ArrayList<>();
  private @Nullable Hash lastOp;
  private long lastHlc;
  private @Nullable Role lastRole;

  /// @param groups the groups of which the user is a member, and the roster
  Subscriber(Address user, Set<Hash> groups) {
    this.user = user;
    this.groups = groups;
  }

  Address user() {
    return user;
  }

  Set<Hash> groups() {
    return groups;
  }

  List<Stream> streams() {
    return streams;
  }

  /// Remembers the last op delivered, to filter duplicates.
  ///
  /// @return false if the user has just received the same op with the same role
  boolean recordDeliveryIfNew(Event event, @Nullable Role role) {
    if (!(event.record() instanceof MemberOp op)) {
      return true;
    }
    boolean duplicate = op.key().equals(lastOp) && op.hlc() == lastHlc && role == lastRole;
    lastOp = op.key();
    lastHlc = op.hlc();
    lastRole = role;
    return !duplicate;
  }
}
