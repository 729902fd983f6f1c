package dev.parley.libp2p.yamux;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;

/// Decides the order of outgoing frames: ping responses first, then control frames of streams, then
/// data, one frame of each stream in turn (round robin). All frames of a loop turn are written
/// together.
final class FrameScheduler {

  /// The largest payload of a Noise message.
  private static final int MAX_WRITE = 65_519;

  private static final int MAX_DATA = MAX_WRITE - 2 * Frame.HEADER_LENGTH;

  /// The maximum control bytes per stream and write: a window update and a FIN.
  private static final int MAX_CONTROL = 2 * Frame.HEADER_LENGTH;

  /// The maximum number of queued bytes that are flushed before a stream's reset; more are dropped.
  private static final int MAX_FINAL_BYTES = 4 << 10;

  /// The number of bytes written before yielding the event loop.
  private static final int MAX_TURN = 256 << 10;

  /// The bytes of unsent responses at which reading pauses.
  private static final int MAX_ANSWERS = 16 << 10;

  private final Duplex channel;
  private final Loop loop;
  private final Runnable flushed;
  private final ByteBuf answers = Unpooled.buffer(Frame.HEADER_LENGTH);
  private final ArrayDeque<YamuxStream> urgent = new ArrayDeque<>();
  private final ArrayDeque<YamuxStream> ready = new ArrayDeque<>();
  private final ArrayDeque<YamuxStream> drained = new ArrayDeque<>();
  private boolean scheduled;
  private boolean holding;
  private boolean stopped;

  FrameScheduler(Duplex channel, Loop loop, Runnable flushed) {
    this.channel = channel;
    this.loop = loop;
    this.flushed = flushed;
  }

  void control(int type, int flags, int stream, int value) {
    if (!stopped) {
      Frame.write(answers, type, flags, stream, value);
      schedule();
    }
  }

  /// Sends queued bytes before a reset, if they are few and the window allows it.
  void flushBeforeReset(YamuxStream stream) {
    int count = stream.outgoing().sendable(MAX_FINAL_BYTES);
    if (count > 0 && !stopped && stream.outgoing().waiting() == count) {
      stream.outgoing().send(answers, count);
    }
  }

  void urgent(YamuxStream stream) {
    if (!stream.isUrgent && !stream.isClosed() && !stopped) {
      stream.isUrgent = true;
      urgent.add(stream);
      schedule();
    }
  }

  void ready(YamuxStream stream) {
    if (!stream.isReady && !stream.isClosed() && !stopped) {
      stream.isReady = true;
      ready.add(stream);
      schedule();
    }
  }

  /// Removes a closed stream from the queues.
  void remove(YamuxStream stream) {
    if (stream.isUrgent) {
      stream.isUrgent = false;
      urgent.remove(stream);
    }
    if (stream.isReady) {
      stream.isReady = false;
      ready.remove(stream);
    }
  }

  /// Whether too many responses are unsent, so that reading must stop.
  boolean isBacklogged() {
    return answers.readableBytes() >= MAX_ANSWERS;
  }

  long unsentAnswers() {
    return answers.readableBytes();
  }

  /// Delays writing until [#release].
  void hold() {
    holding = true;
  }

  void release() {
    holding = false;
    if (hasWork()) {
      flush();
    }
  }

  void flush() {
    scheduled = true;
    int left = MAX_TURN;
    while (left > 0 && hasWork() && !channel.isFull()) {
      left -= write();
    }
    scheduled = false;
    if (hasWork() && !channel.isFull()) {
      schedule();
    }
    YamuxStream stream;
    while ((stream = drained.poll()) != null) {
      stream.outgoing().notifyDrained();
    }
    flushed.run();
  }

  /// Sends all frames, even if the channel is full.
  void sendAll() {
    while (hasWork()) {
      write();
    }
  }

  /// Sends GO_AWAY, the last frame of the session.
  void sayGoodbye(int code) {
    stop();
    ByteBuf last = Unpooled.buffer(Frame.HEADER_LENGTH);
    Frame.write(last, Frame.GO_AWAY, 0, 0, code);
    channel.write(last);
  }

  /// Stops sending, and discards all queued frames.
  void stop() {
    stopped = true;
    answers.clear();
    urgent.clear();
    ready.clear();
  }

  private boolean hasWork() {
    return answers.isReadable() || !urgent.isEmpty() || !ready.isEmpty();
  }

  private void schedule() {
    if (!scheduled && !holding && !stopped) {
      scheduled = true;
      loop.execute(this::flush);
    }
  }

  private int write() {
    YamuxStream next = ready.peek();
    int first = next == null ? 0 : Frame.HEADER_LENGTH + next.outgoing().sendable(MAX_DATA);
    int guess = answers.readableBytes() + urgent.size() * MAX_CONTROL + first + MAX_CONTROL;
    ByteBuf out = Unpooled.buffer(Math.min(MAX_WRITE, guess));
    out.writeBytes(answers);
    answers.clear();
    writeUrgent(out);
    writeData(out);
    int length = out.readableBytes();
    if (length > 0) {
      channel.write(out);
    } else {
      out.release();
    }
    return length;
  }

  private void writeUrgent(ByteBuf out) {
    while (!urgent.isEmpty() && out.readableBytes() + MAX_CONTROL <= MAX_WRITE) {
      YamuxStream stream = urgent.poll();
      stream.isUrgent = false;
      stream.sendControl(out);
    }
  }

  private void writeData(ByteBuf out) {
    while (!ready.isEmpty()) {
      YamuxStream stream = ready.peek();
      int count = stream.outgoing().sendable(MAX_DATA);
      if (out.readableBytes() + count + MAX_CONTROL > MAX_WRITE) {
        return;
      }
      ready.poll();
      stream.isReady = false;
      if (count > 0) {
        stream.sendData(out, count);
      }
      if (stream.outgoing().sendable(1) > 0) {
        ready(stream);
      }
      if (stream.outgoing().hasDrained()) {
        drained.add(stream);
      }
    }
  }
}
