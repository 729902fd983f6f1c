package dev.parley.libp2p.yamux;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;

/// The memory budget for the unread and unsent bytes of all yamux sessions of a host. When it is
/// exceeded, the session that has held the most bytes for the longest has its fullest streams
/// reset. Size alone would penalize a fast transfer rather than many connections that never read.
/// Confined to the host's event loop.
public final class HostBudget {

  private final long limit;
  private final Set<Share> holders = new LinkedHashSet<>();
  private long held;
  private long grown;

  public HostBudget(long limit) {
    this.limit = limit;
  }

  /// Reserves memory for a larger window; false if there is too little. Grown windows may use half
  /// of the budget, and each step leaves as much for others as it takes.
  boolean grow(int more) {
    if (grown + 2L * more > limit / 2) {
      return false;
    }
    grown += more;
    return true;
  }

  void shrink(int less) {
    grown -= less;
  }

  /// Resets streams until the limit is met.
  void enforce() {
    while (held > limit) {
      Collections.max(holders, Comparator.comparingDouble(Share::weight)).session.resetFullest();
    }
  }

  Share share(YamuxSession session) {
    return new Share(session);
  }

  /// One session's share of the host's buffer budget.
  final class Share {

    private final YamuxSession session;
    private long bytes;

    /// When the session's buffers were last empty, or had turned over completely.
    private long since;

    private long passedOn;

    private Share(YamuxSession session) {
      this.session = session;
    }

    void add(long more) {
      if (bytes == 0) {
        holders.add(this);
        restart();
      }
      bytes += more;
      held += more;
      if (bytes == 0) {
        holders.remove(this);
      }
    }

    /// Records progress: buffered bytes were read or sent.
    void passedOn(int count) {
      passedOn += count;
      if (passedOn >= bytes) {
        restart();
      }
    }

    private void restart() {
      since = session.now();
      passedOn = 0;
    }

    private double weight() {
      return bytes * (session.now() - since + 1.0);
    }
  }
}
