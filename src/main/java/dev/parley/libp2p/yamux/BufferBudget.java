package dev.parley.libp2p.yamux;

/// The memory budget for one yamux session's buffers. Enlarged receive windows may use half of it;
/// the other half is for the unread bytes of slow streams.
final class BufferBudget {

  private final long limit;
  private final HostBudget host;
  private long unread;
  private long unsent;
  private long grown;
  private boolean wasCrowded;

  BufferBudget(long limit, HostBudget host) {
    this.limit = limit;
    this.host = host;
  }

  /// Reserves memory for a larger window; false if there is too little.
  boolean grow(int more) {
    if (grown + more > limit / 2 || !host.grow(more)) {
      return false;
    }
    grown += more;
    return true;
  }

  void shrink(int less) {
    grown -= less;
    host.shrink(less);
  }

  void addUnread(long bytes) {
    unread += bytes;
  }

  void addUnsent(long bytes) {
    unsent += bytes;
    wasCrowded = wasCrowded || isCrowded();
  }

  /// Whether the budget was exhausted and now has room again.
  boolean hasRoomAgain() {
    if (!wasCrowded || unsent > limit / 4) {
      return false;
    }
    wasCrowded = false;
    return true;
  }

  boolean isUnreadOver() {
    return unread > limit;
  }

  boolean isUnsentOver() {
    return unsent > limit;
  }

  /// Whether so much is unsent that backpressure applies to all writers of the session.
  boolean isCrowded() {
    return unsent > limit / 2;
  }

  long held() {
    return unread + unsent;
  }
}
