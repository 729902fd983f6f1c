package dev.parley.node.monitoring;

import dev.parley.base.Sizes;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.Warning;
import dev.parley.node.monitoring.Problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Looks for problems of the store and of the HTTP server.
final class StoreChecks {

  private static final long SOON_MS = TimeUnit.DAYS.toMillis(30);

  /// The backlog at which the writer is reported as busy: half of its queue.
  private static final int MANY_QUEUED = 8_192;

  /// The number of rate-limited requests above which a problem is reported. A single client may hit
  /// its limit.
  private static final int MANY_LIMITED = 100;

  private static final long STALLED_WRITE_MS = 5_000;
  private static final long SLOW_COMMIT_MICROS = TimeUnit.SECONDS.toMicros(1);

  /// How long commits must be slow. A single one stays in the percentile for two minutes.
  private static final long SLOW_COMMITS_MS = TimeUnit.MINUTES.toMillis(5);

  private static final long LATE_LOOP_MS = 100;

  /// How long memory or cores must be short, since a burst of requests is normal.
  private static final long BUSY_MS = TimeUnit.MINUTES.toMillis(1);

  private StoreChecks() {}

  static void disk(Observation now, @Nullable Long fullInMs, List<Finding> found) {
    StoreCondition condition = now.condition();
    if (condition.equals(StoreCondition.UNKNOWN)) {
      found.add(Finding.of(Code.STORE_SILENT, "The node can neither read nor write messages."));
      return;
    }
    long free = condition.freeBytes();
    long low = condition.lowFreeBytes();
    long min = condition.minFreeBytes();
    if (!condition.refusal().isEmpty()) {
      String reason =
          free < min
              ? String.format(
                  Locale.ROOT,
                  "The disk of the data directory is nearly full: %s are free, and %s must be.",
                  Sizes.text(free),
                  Sizes.text(min))
              : sentence(condition.refusal());
      found.add(Finding.of(Code.NOT_WRITABLE, reason));
      return;
    }
    if (free > 0 && free < low) {
      found.add(
          new Finding(
              Code.DISK_LOW,
              String.format(
                  Locale.ROOT,
                  "%s are free. Below %s, photos and files are refused, and below %s all messages.",
                  Sizes.text(free),
                  Sizes.text(low),
                  Sizes.text(min)),
              Map.of("free", free, "low_free", low, "min_free", min)));
    } else if (fullInMs != null && fullInMs < SOON_MS) {
      found.add(
          new Finding(
              Code.DISK_FILLING,
              String.format(
                  Locale.ROOT,
                  "%s are free, and used up in %s at the current rate.",
                  Sizes.text(free),
                  HumanFormat.time(fullInMs)),
              Map.of("free", free, "full_in_ms", fullInMs)));
    }
  }

  static void load(Observation now, RecentCounts counts, List<Finding> found) {
    overload(now, counts, found);
    long internal = counts.incidents(ErrorCounters::internal);
    if (internal > 0) {
      found.add(
          new Finding(
              Code.INTERNAL_ERRORS,
              HumanFormat.count(internal, "request") + " failed in the last ten minutes.",
              Map.of("requests", internal)));
    }
    long limited = counts.incidents(ErrorCounters::limited);
    long connections = counts.incidents(ErrorCounters::connections);
    if (limited > MANY_LIMITED || connections > 0) {
      found.add(
          new Finding(
              Code.LIMITS,
              String.format(
                  Locale.ROOT,
                  "In the last ten minutes, %s came too fast, and %s closed for new ones.",
                  HumanFormat.count(limited, "request"),
                  HumanFormat.count(connections, "connection") + was(connections)),
              Map.of("requests", limited, "connections", connections)));
    }
  }

  private static void overload(Observation now, RecentCounts counts, List<Finding> found) {
    List<String> signs = new ArrayList<>();
    long refused = counts.incidents(ErrorCounters::overloaded);
    if (refused > 0) {
      signs.add(
          HumanFormat.count(refused, "request")
              + was(refused)
              + " refused in the last ten minutes.");
    }
    int queued = now.store() == null ? 0 : now.store().queued();
    if (queued > MANY_QUEUED) {
      signs.add(queued + " records wait for the disk.");
    }
    long writeMs = counts.max(one -> one.condition().longestWriteMicros()) / 1_000;
    if (writeMs >= STALLED_WRITE_MS) {
      signs.add(
          "A write to the disk has stalled for "
              + HumanFormat.shortTime(writeMs)
              + " in the last ten minutes.");
    }
    if (counts.hasHeld(
        SLOW_COMMITS_MS, one -> one.condition().commitP99Micros() > SLOW_COMMIT_MICROS)) {
      signs.add("For five minutes, some commits have taken more than a second.");
    }
    if (counts.hasHeld(BUSY_MS, one -> one.api().waitingForMemory() > 0)) {
      signs.add("For a minute, requests have been waiting for memory.");
    }
    if (counts.hasHeld(BUSY_MS, one -> one.api().loopDelayMs() > LATE_LOOP_MS)) {
      signs.add("For a minute, an event loop has been lagging.");
    }
    if (!signs.isEmpty()) {
      found.add(new Finding(Code.OVERLOADED, String.join(" ", signs), Map.of("requests", refused)));
    }
  }

  static void warnings(List<Warning> warnings, List<Finding> found) {
    for (Warning warning : warnings) {
      found.add(Finding.of(Code.valueOf(warning.code().name()), sentence(warning.detail())));
    }
  }

  private static String was(long count) {
    return count == 1 ? " was" : " were";
  }

  static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }
}
