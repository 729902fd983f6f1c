package dev.parley.libp2p.yamux;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// The sending side of a stream: its queue and the window of the other side.
final class StreamOutput {

  /// The queued bytes above which a stream applies backpressure to its writer.
  private static final int HIGH_WATER = 128 << 10;

  private static final int LOW_WATER = HIGH_WATER / 2;

  /// The cap on a stream's charge to the host's budget, so that a few large messages to slow
  /// readers do not exhaust it. The writer must bound such messages itself, since it knows their
  /// size in advance.
  private static final int MAX_COUNTED = 512 << 10;

  /// The cap on the send window, which prevents an overflow.
  private static final long MAX_CREDIT = Long.MAX_VALUE / 2;

  private final YamuxStream stream;
  private final YamuxSession session;
  private final BufferBudget memory;
  private final ByteQueue waiting = new ByteQueue();
  private long credit = Frame.INITIAL_WINDOW;
  private boolean started;
  private boolean ended;
  private boolean endIsSent;
  private boolean full;
  private @Nullable Runnable drainHandler;

  StreamOutput(YamuxStream stream, YamuxSession session, boolean started) {
    this.stream = stream;
    this.session = session;
    this.memory = session.memory();
    this.started = started;
  }

  /// Queues bytes; false if the writer has ignored backpressure for too long.
  boolean write(ByteBuf bytes) {
    if (ended || !bytes.isReadable()) {
      bytes.release();
      return true;
    }
    if (full && memory.isUnsentOver()) {
      bytes.release();
      return false;
    }
    memory.addUnsent(bytes.readableBytes());
    waiting.add(bytes);
    full = full || waiting.length() >= HIGH_WATER || memory.isCrowded();
    wake();
    stream.recount(0);
    session.checkMemory();
    return true;
  }

  boolean isFull() {
    return full;
  }

  void drainHandler(Runnable handler) {
    drainHandler = handler;
  }

  void end() {
    if (!ended) {
      ended = true;
      if (started && waiting.isEmpty()) {
        session.sender().urgent(stream);
      }
    }
  }

  boolean isFinished() {
    return endIsSent;
  }

  void allow(long more) {
    credit = Math.min(MAX_CREDIT, credit + more);
    wake();
  }

  /// Enables sending, once the stream has been announced to the peer.
  void start() {
    started = true;
    wake();
  }

  boolean isStarted() {
    return started;
  }

  long waiting() {
    return waiting.length();
  }

  /// Returns the unsent bytes charged to the host's memory budget.
  long counted() {
    return Math.min(waiting.memory(), MAX_COUNTED);
  }

  /// Returns the payload size of the next data frame, within the send window.
  int sendable(int most) {
    return started ? (int) Math.min(Math.min(waiting.length(), credit), most) : 0;
  }

  void send(ByteBuf target, int count) {
    Frame.write(target, Frame.DATA, 0, stream.id(), count);
    waiting.moveTo(target, count);
    memory.addUnsent(-count);
    credit -= count;
    stream.recount(count);
  }

  /// Writes the FIN if all data was sent.
  void sendEnd(ByteBuf target) {
    if (started && ended && !endIsSent && waiting.isEmpty()) {
      endIsSent = true;
      Frame.write(target, Frame.WINDOW_UPDATE, Frame.FIN, stream.id(), 0);
    }
  }

  boolean hasDrained() {
    return full && waiting.length() <= LOW_WATER && !memory.isCrowded();
  }

  void notifyDrained() {
    if (hasDrained()) {
      full = false;
      if (drainHandler != null) {
        session.guard(drainHandler, stream);
      }
    }
  }

  void discard() {
    ended = true;
    memory.addUnsent(-waiting.length());
    waiting.clear();
  }

  private void wake() {
    if (started && credit > 0 && !waiting.isEmpty()) {
      session.sender().ready(stream);
    }
  }
}
