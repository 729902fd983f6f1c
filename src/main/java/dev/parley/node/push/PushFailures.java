package dev.parley.node.push;

import dev.parley.base.BoundedMap;
import dev.parley.node.bus.Warning;
import dev.parley.node.push.PushMetrics.Result;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The push services whose last answer was a failure, for the operator. Thread-safe.
public final class PushFailures {

  private static final Logger LOG = LoggerFactory.getLogger(PushFailures.class);

  private static final int MAX_SERVICES = 8;

  /// A service that gets no further push could never clear its failure.
  private static final long KEPT_NANOS = TimeUnit.DAYS.toNanos(1);

  private record Failure(String text, int count, long atNanos) {}

  private final Map<String, Failure> byService = new BoundedMap<>(MAX_SERVICES);

  /// Records the outcome of a push's last attempt.
  synchronized void record(String host, PushOutcome outcome) {
    String service = PushServices.serviceOf(host);
    if (outcome.result() == Result.SENT) {
      byService.remove(service);
    } else if (outcome.result() != Result.GONE) {
      String text =
          outcome.result() == Result.UNREACHABLE
              ? service + " cannot be reached"
              : (service + " answers with status " + outcome.status() + " " + outcome.reason())
                  .strip();
      Failure before = byService.get(service);
      byService.put(
          service, new Failure(text, before == null ? 1 : before.count() + 1, System.nanoTime()));
      if (before == null) {
        LOG.warn("{}: {}", Warning.Code.PUSH_FAILING, text);
      }
    }
  }

  public synchronized List<Warning> warnings() {
    byService.values().removeIf(failure -> System.nanoTime() - failure.atNanos() > KEPT_NANOS);
    String detail =
        byService.values().stream()
            .map(failure -> failure.text() + " (failed in a row: " + failure.count() + ")")
            .collect(Collectors.joining("; "));
    return detail.isEmpty()
        ? List.of()
        : List.of(new Warning(Warning.Code.PUSH_FAILING, "the push service " + detail));
  }
}
