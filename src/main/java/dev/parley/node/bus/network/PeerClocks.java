package dev.parley.node.bus.network;

import java.util.List;
import java.util.function.LongPredicate;

/// The clock offsets of peers. Only outbound peers count, if there are any, because inbound ones
/// are cheap for an attacker who wants to set this node's time.
///
/// @param peers how many peers can report their time
/// @param aheadMs for each peer that has reported it: how far its clock is ahead of this node's, at
///   least
public record PeerClocks(int peers, List<Long> aheadMs) {

  public PeerClocks {
    aheadMs = List.copyOf(aheadMs);
  }

  /// Whether the clocks of most peers differ from this node's by at most `distanceMs`.
  public boolean mostWithin(long distanceMs) {
    return most(ahead -> ahead >= -distanceMs && ahead <= distanceMs);
  }

  /// How far the clocks of most peers are ahead of this node's; negative if they are behind it, and
  /// 0 if the difference is at most `toleratedMs`.
  public long mostAhead(long toleratedMs) {
    if (most(ahead -> ahead > toleratedMs) || most(ahead -> ahead < -toleratedMs)) {
      return aheadMs.stream().sorted().toList().get(aheadMs.size() / 2);
    }
    return 0;
  }

  private boolean most(LongPredicate which) {
    return 2 * aheadMs.stream().mapToLong(ahead -> ahead).filter(which).count() > peers;
  }
}
