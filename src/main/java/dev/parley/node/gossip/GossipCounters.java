package dev.parley.node.gossip;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.network.NetworkState;
import org.HdrHistogram.Histogram;

/// Counters of gossip, and how long records take from arrival to commit. Confined to the libp2p
/// event loop.
final class GossipCounters {

  private static final long WINDOW_MILLIS = 60_000;
  private static final long MAX_MICROS = 60_000_000;
  private static final int DIGITS = 2;

  private final Loop loop;
  private Histogram recent = histogram();

  /// The previous window's latency histogram, so that quantiles stay available when a new window
  /// starts.
  private Histogram previous = histogram();

  private long windowStart;
  long published;
  long announced;
  long received;
  long records;
  long rejected;
  long ignored;
  long dropped;

  GossipCounters(Loop loop) {
    this.loop = loop;
    this.windowStart = loop.now();
  }

  private static Histogram histogram() {
    return new Histogram(MAX_MICROS, DIGITS);
  }

  void committedAfter(long nanos) {
    rotate();
    recent.recordValue(Math.min(MAX_MICROS, nanos / 1_000));
  }

  private void rotate() {
    long now = loop.now();
    if (now - windowStart >= WINDOW_MILLIS) {
      Histogram older = previous;
      previous = recent;
      older.reset();
      recent = older;
      windowStart = now;
    }
  }

  NetworkState.Gossip state(long reconnects, NetworkState.Signals signals) {
    rotate();
    Histogram both = histogram();
    both.add(previous);
    both.add(recent);
    return new NetworkState.Gossip(
        published,
        announced,
        received,
        records,
        rejected,
        ignored,
        dropped,
        reconnects,
        both.getValueAtPercentile(50),
        both.getValueAtPercentile(99),
        signals);
  }
}
