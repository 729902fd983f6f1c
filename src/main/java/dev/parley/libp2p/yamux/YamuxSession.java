package dev.parley.libp2p.yamux;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.transport.Duplex;
import io.netty.buffer.ByteBuf;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A yamux session, which multiplexes streams over one channel. Confined to the host's event loop.
public final class YamuxSession {

  public static final String PROTOCOL = "/yamux/1.0.0";

  private static final Logger LOG = LoggerFactory.getLogger(YamuxSession.class);

  /// How long open streams may continue after the other side has sent GO_AWAY.
  private static final long GOODBYE_MILLIS = 30_000;

  private final Duplex channel;
  private final Loop loop;
  private final BufferBudget memory;
  private final HostBudget host;
  private final HostBudget.Share share;
  private final FrameScheduler sender;
  private final Streams streams;
  private final KeepAlive keepAlive;
  private final FrameReader frames;
  private final ClosedStreams closedStreams;
  private final InboundStreamLimiter inboundLimiter;
  private @Nullable Consumer<@Nullable Throwable> closeHandler;
  private long nextId;
  private Loop.@Nullable Timer goodbye;
  private boolean started;
  private boolean reading = true;
  private boolean closed;
  private boolean told;
  private @Nullable Throwable cause;

  /// A session that shares no budget with others.
  public YamuxSession(Duplex channel, boolean initiator, Loop loop, YamuxOptions options) {
    this(channel, initiator, loop, options, new HostBudget(Long.MAX_VALUE));
  }

  /// Takes ownership of a channel; reading begins in the next loop turn.
  public YamuxSession(
      Duplex channel, boolean initiator, Loop loop, YamuxOptions options, HostBudget host) {
    this.channel = channel;
    this.loop = loop;
    this.nextId = initiator ? 1 : 2;
    this.host = host;
    share = host.share(this);
    memory = new BufferBudget(options.connectionMemory(), host);
    sender = new FrameScheduler(channel, loop, this::flushed);
    streams = new Streams(options, sender);
    keepAlive = new KeepAlive(loop, options, sender, this::died);
    inboundLimiter = new InboundStreamLimiter(this, streams, sender, initiator, loop);
    frames = new FrameReader(new FrameHandler(this, inboundLimiter, streams, keepAlive));
    closedStreams = new ClosedStreams(loop, streams);
    channel.reader(this::received);
    channel.endHandler(this::channelEnded);
    channel.closeHandler(this::over);
    channel.drainHandler(sender::flush);
    loop.execute(this::start);
  }

  /// Opens a stream.
  ///
  /// @throws Libp2pException LIMIT if there are too many streams, CLOSED if the session is closed
  ///   or closing
  public Duplex open() {
    if (closed || inboundLimiter.isOver()) {
      throw new Libp2pException(Reason.CLOSED, "the connection is closed");
    }
    if (streams.isFull() || nextId > 0xffffffffL) {
      throw new Libp2pException(Reason.LIMIT, "no more streams fit on the connection");
    }
    YamuxStream stream = new YamuxStream(this, (int) nextId, true);
    nextId += 2;
    streams.add(stream);
    return stream;
  }

  /// Sets the handler of inbound streams. Without a handler they are refused.
  public void streamHandler(Consumer<Duplex> handler) {
    inboundLimiter.handler(handler);
  }

  /// Called once, in its own loop turn, when the session has ended; the cause is null after an
  /// orderly end.
  public void closeHandler(Consumer<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (closed) {
      loop.execute(this::notifyClosed);
    }
  }

  /// Sends GO_AWAY, ends every stream and closes the channel; a null cause is an orderly end.
  public void close(@Nullable Throwable why) {
    if (closed) {
      return;
    }
    if (why == null) {
      sender.sendAll();
    }
    sender.sayGoodbye(goAwayCode(why));
    over(why);
  }

  /// The round trip as last measured, -1 before the first measurement.
  public long roundTripMillis() {
    return keepAlive.roundTripMillis();
  }

  /// The number of open streams in both directions.
  public int streamCount() {
    return streams.size();
  }

  /// The buffered bytes of the session in both directions.
  public long bufferedBytes() {
    return memory.held() + sender.unsentAnswers();
  }

  public boolean isClosed() {
    return closed;
  }

  private static int goAwayCode(@Nullable Throwable why) {
    if (why == null) {
      return Frame.NORMAL;
    }
    if (why instanceof Libp2pException known) {
      return known.reason() == Reason.VIOLATION ? Frame.PROTOCOL_ERROR : Frame.NORMAL;
    }
    return Frame.INTERNAL_ERROR;
  }

  private void start() {
    if (!closed) {
      started = true;
      keepAlive.start();
      channel.reader(this::received);
    }
  }

  private void received(ByteBuf bytes) {
    if (!started || closed || !reading) {
      return;
    }
    keepAlive.touch();
    sender.hold();
    try {
      frames.read(bytes);
    } catch (MalformedException e) {
      violated(e.getMessage());
    } finally {
      sender.release();
    }
  }

  /// Whether reading is paused because the other side doesn't read its responses.
  boolean isStopped() {
    if (!closed && reading && sender.isBacklogged()) {
      sender.flush();
      if (sender.isBacklogged() && !closed) {
        reading = false;
        channel.pause();
      }
    }
    return closed || !reading;
  }

  private void flushed() {
    if (!reading && !closed && !sender.isBacklogged()) {
      reading = true;
      // Resume in a later turn, since a flush may happen during a read.
      loop.execute(this::resumeReading);
    }
    if (memory.hasRoomAgain()) {
      streams.all().forEach(stream -> stream.outgoing().notifyDrained());
    }
  }

  private void resumeReading() {
    if (!closed && reading) {
      channel.resume();
      channel.reader(this::received);
    }
  }

  void onGoAway(int code) {
    if (code != Frame.NORMAL) {
      String message = "the other side ended the session with code " + code;
      over(new Libp2pException(Reason.CLOSED, message));
      return;
    }
    if (!inboundLimiter.isOver()) {
      inboundLimiter.end();
      goodbye = loop.schedule(GOODBYE_MILLIS, () -> close(null));
      closeWhenIdle();
    }
  }

  /// Closes the session once the last stream has finished after a GO_AWAY.
  private void closeWhenIdle() {
    if (inboundLimiter.isOver() && streams.size() == 0) {
      loop.execute(() -> {
        if (streams.size() == 0) {
          close(null);
        }
      });
    }
  }

  void removed(YamuxStream stream, boolean reset) {
    streams.remove(stream);
    if (!closed) {
      closeWhenIdle();
      inboundLimiter.removed(stream, reset);
    }
  }

  void violated(String message) {
    close(new Libp2pException(Reason.VIOLATION, message));
  }

  /// Resets the slowest streams until the memory limits of the session and the host are met.
  void checkMemory() {
    YamuxStream least;
    while (memory.isUnreadOver() && (least = streams.leastRead()) != null) {
      least.abort(new Libp2pException(Reason.LIMIT, "read too slowly"));
    }
    host.enforce();
  }

  void resetFullest() {
    Collections.max(streams.all(), Comparator.comparingLong(YamuxStream::counted))
        .abort(new Libp2pException(Reason.LIMIT, "the buffers of the host are full"));
  }

  /// Starts the timeout for a stream that this side has closed, but the peer has not.
  void onHalfClosed() {
    if (!closed) {
      closedStreams.begin();
    }
  }

  private void channelEnded() {
    boolean orderly = streams.size() == 0 && !frames.isInsideBody();
    close(orderly ? null : new Libp2pException(Reason.CLOSED, "the other side is gone"));
  }

  private void died() {
    close(new Libp2pException(Reason.TIMEOUT, "the peer does not respond"));
  }

  private void over(@Nullable Throwable why) {
    if (closed) {
      return;
    }
    closed = true;
    cause = why;
    keepAlive.stop();
    closedStreams.stop();
    if (goodbye != null) {
      goodbye.cancel();
    }
    sender.stop();
    Throwable ending =
        why != null ? why : new Libp2pException(Reason.CLOSED, "the connection is closed");
    streams.all().forEach(stream -> stream.finish(ending));
    channel.close(why);
    loop.execute(this::notifyClosed);
  }

  private void notifyClosed() {
    if (!told && closeHandler != null) {
      told = true;
      closeHandler.accept(cause);
    }
  }

  /// Runs a user's handler; an exception resets its stream only.
  void guard(Runnable task, YamuxStream stream) {
    try {
      task.run();
    } catch (RuntimeException e) {
      readerFailed(stream, e);
    }
  }

  void readerFailed(YamuxStream stream, RuntimeException failure) {
    LOG.debug("a handler of {} failed", stream, failure);
    stream.abort(new Libp2pException(Reason.RESET, "a handler of this side failed", failure));
  }

  BufferBudget memory() {
    return memory;
  }

  HostBudget.Share share() {
    return share;
  }

  FrameScheduler sender() {
    return sender;
  }

  long now() {
    return loop.now();
  }

  void execute(Runnable task) {
    loop.execute(task);
  }
}
