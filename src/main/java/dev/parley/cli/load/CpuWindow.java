package dev.parley.cli.load;

import java.util.Optional;

/// Measures CPU time per request, between the first and the last sample. Both numbers are sampled
/// at the same moments, so work outside of the window is excluded.
public final class CpuWindow {

  private final Optional<ProcessUsage> usage;
  private long firstMicros = -1;
  private long firstRequests;
  private long lastMicros;
  private long lastRequests;

  /// @param usage empty if the process cannot be seen
  public CpuWindow(Optional<ProcessUsage> usage) {
    this.usage = usage;
  }

  Optional<ProcessUsage> usage() {
    return usage;
  }

  public void sample(long requests) {
    Optional<Long> micros = usage.flatMap(ProcessUsage::cpuMicros);
    if (requests == 0 || micros.isEmpty()) {
      return;
    }
    if (firstMicros < 0) {
      firstMicros = micros.get();
      firstRequests = requests;
    }
    lastMicros = micros.get();
    lastRequests = requests;
  }

  Optional<Double> microsPerRequest() {
    long requests = lastRequests - firstRequests;
    return requests <= 0
        ? Optional.empty()
        : Optional.of((double) (lastMicros - firstMicros) / requests);
  }
}
