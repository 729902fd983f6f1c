package dev.parley.node.monitoring;

import dev.parley.node.monitoring.Problem.Code;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Looks for a majority of members whose clocks contradict this node's.
final class ClockCheck {

  /// Beyond this skew, clients refuse to sign leaves, removals and purges.
  private static final long MAX_SKEW_MS = 20_000;

  /// A single member's device is more likely to be wrong than the node.
  private static final int MIN_MEMBERS = 2;

  private ClockCheck() {}

  /// @param skews how far this node's clock is ahead of each member's
  static void members(List<Long> skews, List<Finding> found) {
    for (int sign : new int[] {1, -1}) {
      List<Long> off = skews.stream().filter(skew -> sign * skew > MAX_SKEW_MS).sorted().toList();
      if (off.size() >= MIN_MEMBERS && 2 * off.size() > skews.size()) {
        long median = off.get(off.size() / 2);
        found.add(
            new Finding(
                Code.CLOCK_DIFFERS,
                String.format(
                    Locale.ROOT,
                    "This node's clock is %s %s those of %d of the %d members seen last.",
                    HumanFormat.shortTime(Math.abs(median)),
                    sign > 0 ? "ahead of" : "behind",
                    off.size(),
                    skews.size()),
                Map.of("skew_ms", median, "members", (long) off.size())));
      }
    }
  }
}
