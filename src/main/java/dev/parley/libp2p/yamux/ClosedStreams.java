package dev.parley.libp2p.yamux;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import org.jspecify.annotations.Nullable;

/// Resets streams that this side has closed and the other side never ends.
final class ClosedStreams {

  /// A stream is reset after one to two of these periods without progress.
  private static final long SWEEP_MILLIS = 10_000;

  private final Loop loop;
  private final Streams streams;
  private Loop.@Nullable Timer timer;

  ClosedStreams(Loop loop, Streams streams) {
    this.loop = loop;
    this.streams = streams;
  }

  /// Starts the periodic sweep of half-closed streams, unless it is running.
  void begin() {
    if (timer == null) {
      timer = loop.schedule(SWEEP_MILLIS, this::sweep);
    }
  }

  void stop() {
    if (timer != null) {
      timer.cancel();
    }
  }

  private void sweep() {
    timer = null;
    boolean others = false;
    for (YamuxStream stream : streams.all()) {
      if (stream.isLingering() && !stream.takeActivity()) {
        stream.abort(new Libp2pException(Reason.TIMEOUT, "the other side did not end the stream"));
      }
      others |= stream.isLingering();
    }
    if (others) {
      begin();
    }
  }
}
