package dev.parley.libp2p.yamux;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.TokenBucket;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Accepts or refuses inbound streams, and limits how many may be opened without being used.
final class InboundStreamLimiter {

  /// The burst size for wasted streams (reset, refused or unused). An honest peer in trouble causes
  /// hundreds at once and then stops; a peer that never stops is an attacker.
  private static final int WASTED_AT_ONCE = 1_000;

  private static final int WASTED_PER_SECOND = 100;

  private final YamuxSession session;
  private final Streams streams;
  private final FrameScheduler sender;
  private final int parity;
  private final Loop loop;
  private final TokenBucket wasted;
  private @Nullable Consumer<Duplex> handler;
  private boolean over;

  InboundStreamLimiter(
      YamuxSession session, Streams streams, FrameScheduler sender, boolean initiator, Loop loop) {
    this.session = session;
    this.streams = streams;
    this.sender = sender;
    this.parity = initiator ? 0 : 1;
    this.loop = loop;
    this.wasted = new TokenBucket(WASTED_PER_SECOND, WASTED_AT_ONCE, loop.now());
  }

  void handler(Consumer<Duplex> handler) {
    this.handler = handler;
  }

  /// Stops accepting streams, after the peer has sent GO_AWAY.
  void end() {
    over = true;
  }

  boolean isOver() {
    return over;
  }

  void opened(int id) {
    if ((id & 1) != parity) {
      throw new MalformedException("a stream was opened with a number of this side");
    }
    if (streams.has(id)) {
      throw new MalformedException("a stream was opened twice");
    }
    if (over) {
      throw new MalformedException("a stream was opened after the goodbye");
    }
    if (handler == null || streams.isFull()) {
      sender.control(Frame.WINDOW_UPDATE, Frame.RST, id, 0);
      countWasted();
      return;
    }
    YamuxStream stream = new YamuxStream(session, id, false);
    streams.add(stream);
    session.guard(() -> requireNonNull(handler).accept(stream), stream);
  }

  /// Counts a removed stream as wasted if it was reset or never used.
  void removed(YamuxStream stream, boolean reset) {
    if (!stream.isOpened() && (reset || !stream.incoming().sawBytes())) {
      countWasted();
    }
  }

  private void countWasted() {
    if (!wasted.tryTake(loop.now())) {
      session.violated("too many streams were opened without being used");
    }
  }
}
