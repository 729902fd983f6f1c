package dev.parley.store;

import dev.parley.bus.Event;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A user who is told of events. */
final class Subscriber {

  /** A live stream, with the number that its listener gave it. */
  record Stream(Listener listener, long number) {}

  private final Address user;
  private final Set<Hash> groups;
  private final List<Stream> streams = new ArrayList<>();
  private Hash lastOp;
  private Role lastStanding;

  /**
   * @param groups those of which the user is a member
   */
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

  /** False for a membership op that concerns the user twice, when he was told the same before. */
  boolean isNews(Event event, Role standing) {
    if (!(event.record() instanceof MemberOp op)) {
      return true;
    }
    boolean told = op.key().equals(lastOp) && standing == lastStanding;
    lastOp = op.key();
    lastStanding = standing;
    return !told;
  }
}
