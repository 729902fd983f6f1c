package dev.parley.libp2p.yamux;

import static java.util.Objects.requireNonNull;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The receiving side of a stream: its window, its buffer and its reader.
final class StreamInput {

  /// A window that is used up within this many round trips is enlarged.
  private static final int FAST_ROUND_TRIPS = 4;

  private final YamuxStream stream;
  private final YamuxSession session;
  private final BufferBudget memory;
  private final ByteQueue kept = new ByteQueue();
  private @Nullable Consumer<ByteBuf> reader;
  private @Nullable Runnable endHandler;
  private boolean paused;
  private boolean offering;
  private boolean offerAgain;
  private boolean ended;
  private boolean endIsTold;
  private boolean discarding;
  private boolean sawBytes;

  private int window = Frame.INITIAL_WINDOW;
  private long allowed = Frame.INITIAL_WINDOW;
  private long unreturned;
  private long returnedAt;

  StreamInput(YamuxStream stream, YamuxSession session) {
    this.stream = stream;
    this.session = session;
    this.memory = session.memory();
    this.returnedAt = session.now();
  }

  /// Counts the bytes of a new frame; false if they exceed the window.
  boolean allows(int length) {
    allowed -= length;
    return allowed >= 0;
  }

  boolean hasEnded() {
    return ended;
  }

  /// Whether the stream has ended and all bytes were read.
  boolean isFinished() {
    return ended && kept.isEmpty();
  }

  boolean sawBytes() {
    return sawBytes;
  }

  long keptLength() {
    return kept.length();
  }

  /// Returns the unread bytes charged to the host's memory budget.
  long counted() {
    return kept.memory();
  }

  void reader(Consumer<ByteBuf> next) {
    reader = next;
    offerAgain = true;
    deliver();
  }

  void endHandler(Runnable handler) {
    endHandler = handler;
    deliver();
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    offerAgain = true;
    deliver();
  }

  void arrived(ByteBuf piece) {
    sawBytes = true;
    if (discarding) {
      return;
    }
    boolean direct = kept.isEmpty() && reader != null && !paused && !offering;
    if (direct) {
      returned(offer(piece));
    }
    if (piece.isReadable() && !discarding) {
      memory.addUnread(piece.readableBytes());
      kept.copy(piece);
      stream.recount(0);
      session.checkMemory();
    }
    if (!direct || offerAgain) {
      deliver();
    }
  }

  void end() {
    ended = true;
    deliver();
  }

  /// Drops all buffered and future bytes.
  void discard() {
    discarding = true;
    if (!offering) {
      forget();
    }
  }

  /// Releases the memory of a grown window.
  void release() {
    memory.shrink(window - Frame.INITIAL_WINDOW);
    window = Frame.INITIAL_WINDOW;
  }

  /// Returns the credit to grant in the next window update.
  int takeUpdate() {
    if (ended || discarding) {
      return 0;
    }
    long now = session.now();
    long delta = unreturned;
    long roundTrip = session.roundTripMillis();
    boolean fast =
        delta >= window / 2
            && roundTrip >= 0
            && now - returnedAt <= FAST_ROUND_TRIPS * Math.max(1, roundTrip);
    if (fast && 2 * window <= Frame.MAX_WINDOW && memory.grow(window)) {
      delta += window;
      window *= 2;
    }
    returnedAt = now;
    unreturned = 0;
    allowed += delta;
    return (int) delta;
  }

  private void deliver() {
    if (offering) {
      return;
    }
    boolean stuck = false;
    while (!stuck && !kept.isEmpty() && reader != null && !paused && !discarding) {
      ByteBuf first = kept.first();
      int count = offer(first);
      if (discarding) {
        forget();
        break;
      }
      boolean needsMore = first.isReadable() && !paused;
      kept.taken(count);
      memory.addUnread(-count);
      returned(count);
      if (needsMore && kept.hasSecond()) {
        kept.joinFirst();
      } else {
        stuck = needsMore && !offerAgain;
      }
      stream.recount(count);
    }
    notifyEnd(stuck);
  }

  /// Reports the end after the last byte, or if the reader is stuck at an incomplete message.
  private void notifyEnd(boolean stuck) {
    if (!ended || !kept.isEmpty() && !stuck) {
      return;
    }
    if (!endIsTold && endHandler != null && !discarding) {
      endIsTold = true;
      session.guard(endHandler, stream);
    }
    stream.checkFinished();
  }

  /// Offers bytes to the reader; returns how many it read.
  private int offer(ByteBuf bytes) {
    int before = bytes.readableBytes();
    offering = true;
    offerAgain = false;
    try {
      requireNonNull(reader).accept(bytes);
    } catch (RuntimeException e) {
      session.readerFailed(stream, e);
    } finally {
      offering = false;
    }
    return before - bytes.readableBytes();
  }

  private void returned(int count) {
    unreturned += count;
    if (unreturned >= window / 2 && !ended && !discarding) {
      session.sender().urgent(stream);
    }
  }

  private void forget() {
    memory.addUnread(-kept.length());
    kept.clear();
    stream.recount(0);
  }
}
