package dev.parley.libp2p.net;

import static java.util.Objects.requireNonNull;

import dev.parley.base.netty.NettyContext;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adapts a Netty channel to a [RawConnection]. The channel runs on the host's event loop.
abstract class ChannelLink extends ChannelInboundHandlerAdapter implements RawConnection {

  private static final Logger LOG = LoggerFactory.getLogger(ChannelLink.class);

  /// The limit on unread bytes. The upper layers need at most one Noise message (64 KiB and 2
  /// bytes) at a time.
  private static final int MAX_UNREAD = 256 << 10;

  /// How long a close waits until the last bytes are sent.
  private static final long LINGER_MILLIS = 3_000;

  /// Unread bytes are copied if their buffer is more than this many times larger.
  private static final int MAX_WASTE = 4;

  /// The write buffer's backpressure watermarks. They are small, since no budget covers this
  /// buffer, and the kernel buffers more.
  static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(32 << 10, 64 << 10);

  private final Channel channel;
  private final NettyContext context;
  private final int maxUnsent;
  private final Multiaddr localAddress;
  private final Multiaddr remoteAddress;
  private @Nullable Consumer<ByteBuf> reader;
  private @Nullable Runnable endHandler;
  private Runnable drainHandler = () -> {};
  private Consumer<@Nullable Throwable> closeHandler = _ -> {};
  private ByteBuf unread = Unpooled.EMPTY_BUFFER;
  private boolean paused;
  private boolean offering;
  private boolean offerAgain;
  private boolean flushing;
  private boolean full;
  private boolean inputEnded;
  private boolean endTold;
  private boolean outputEnded;
  private boolean closing;
  private boolean closed;
  private @Nullable Throwable cause;

  ChannelLink(
      Channel channel,
      NettyContext context,
      int maxUnsent,
      Multiaddr localAddress,
      Multiaddr remoteAddress) {
    this.channel = channel;
    this.context = context;
    this.maxUnsent = maxUnsent;
    this.localAddress = localAddress;
    this.remoteAddress = remoteAddress;
  }

  /// Writes bytes to the channel, without a flush.
  abstract void send(ByteBuf bytes);

  /// Flushes pending writes, and half-closes the connection.
  abstract ChannelFuture sendEnd();

  @Override
  public Multiaddr localAddress() {
    return localAddress;
  }

  @Override
  public Multiaddr remoteAddress() {
    return remoteAddress;
  }

  @Override
  public void reader(Consumer<ByteBuf> reader) {
    this.reader = reader;
    offer();
  }

  @Override
  public void pause() {
    paused = true;
    resumeReading();
  }

  @Override
  public void resume() {
    paused = false;
    offer();
  }

  @Override
  public void endHandler(Runnable handler) {
    endHandler = handler;
    if (inputEnded) {
      later(this::offer);
    }
  }

  @Override
  public void closeHandler(Consumer<@Nullable Throwable> handler) {
    closeHandler = handler;
    if (closed) {
      later(this::notifyClosed);
    }
  }

  @Override
  public void drainHandler(Runnable handler) {
    drainHandler = handler;
  }

  @Override
  public boolean isFull() {
    full |= !closing && !channel.isWritable();
    return full;
  }

  @Override
  public void write(ByteBuf bytes) {
    if (closing || outputEnded) {
      bytes.release();
      return;
    }
    send(bytes);
    if (!channel.isWritable() && unsent() > maxUnsent) {
      abort(new Libp2pException(Reason.LIMIT, "the peer reads too slowly"));
      return;
    }
    if (!flushing) {
      flushing = true;
      channel.eventLoop().execute(this::flush);
    }
  }

  private long unsent() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    return waiting == null ? 0 : waiting.totalPendingWriteBytes();
  }

  private void flush() {
    flushing = false;
    channel.flush();
  }

  @Override
  public void end() {
    if (outputEnded || closing) {
      return;
    }
    outputEnded = true;
    sendEnd().addListener(_ -> closeIfBothEnded());
  }

  @Override
  public void close(@Nullable Throwable cause) {
    if (closing) {
      return;
    }
    closing = true;
    this.cause = cause;
    dropUnread();
    var linger =
        channel.eventLoop().schedule(() -> channel.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
    channel.closeFuture().addListener(_ -> linger.cancel(false));
    ChannelFuture last =
        cause == null && !outputEnded ? sendEnd() : channel.writeAndFlush(Unpooled.EMPTY_BUFFER);
    last.addListener(_ -> cut());
  }

  /// Closes the socket, by a TCP reset after a failure.
  private void cut() {
    if (cause != null) {
      try {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
      } catch (ChannelException gone) {
        LOG.debug("{} closed the connection first", remoteAddress);
      }
    }
    channel.close();
  }

  /// Closes the connection, and discards unsent bytes.
  final void abort(Throwable cause) {
    if (!closing) {
      closing = true;
      this.cause = cause;
    }
    dropUnread();
    cut();
  }

  /// Handles bytes from the peer, and takes ownership of their buffer.
  final void received(ByteBuf arrived) {
    if (closing) {
      arrived.release();
      return;
    }
    unread = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(channel.alloc(), unread, arrived);
    context.dispatch(this::offer);
  }

  /// Offers unread bytes to the reader, again if a new reader was set or reading was resumed.
  private void offer() {
    if (offering) {
      offerAgain = true;
      return;
    }
    offering = true;
    try {
      boolean again = true;
      while (again && !closing && !paused && reader != null && unread.isReadable()) {
        offerAgain = false;
        Consumer<ByteBuf> offeredTo = reader;
        int before = unread.readableBytes();
        offeredTo.accept(unread);
        again = reader != offeredTo || offerAgain && unread.readableBytes() < before;
      }
    } catch (RuntimeException failure) {
      LOG.debug("what {} sent cannot be read: {}", remoteAddress, failure.toString());
      abort(failure);
    }
    offering = false;
    settle();
  }

  private void settle() {
    if (closing) {
      dropUnread();
      return;
    }
    if (!unread.isReadable()) {
      dropUnread();
    } else if (unread.readableBytes() > MAX_UNREAD && !paused && reader != null) {
      abort(new Libp2pException(Reason.VIOLATION, "the peer sent more than the reader can take"));
      return;
    } else if (unread.capacity() > MAX_WASTE * unread.readableBytes()) {
      ByteBuf rest = channel.alloc().buffer(unread.readableBytes()).writeBytes(unread);
      dropUnread();
      unread = rest;
    }
    resumeReading();
    if (inputEnded && !paused && endHandler != null) {
      notifyEnd();
    }
  }

  /// Reads from the socket only while the reader takes bytes (backpressure).
  private void resumeReading() {
    if (!closed) {
      channel.config().setAutoRead(!paused && reader != null);
    }
  }

  private void dropUnread() {
    if (!offering) {
      unread.release();
      unread = Unpooled.EMPTY_BUFFER;
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext netty, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      receivedEnd();
    }
  }

  /// Handles the peer's half-close.
  final void receivedEnd() {
    if (!inputEnded) {
      inputEnded = true;
      context.dispatch(this::offer);
    }
  }

  private void notifyEnd() {
    if (endTold || closing) {
      return;
    }
    endTold = true;
    requireNonNull(endHandler).run();
    closeIfBothEnded();
  }

  private void closeIfBothEnded() {
    if (endTold && outputEnded) {
      close(null);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext netty) {
    if (full && channel.isWritable()) {
      full = false;
      context.dispatch(drainHandler);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext netty) {
    if (closed) {
      return;
    }
    closed = true;
    if (!closing) {
      closing = true;
      cause = new Libp2pException(Reason.UNREACHABLE, "the connection broke");
    }
    dropUnread();
    context.dispatch(this::notifyClosed);
  }

  private void notifyClosed() {
    Consumer<@Nullable Throwable> told = closeHandler;
    closeHandler = _ -> {};
    told.accept(cause);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext netty, Throwable failure) {
    abort(new Libp2pException(Reason.UNREACHABLE, "the connection broke", failure));
  }

  private void later(Runnable task) {
    context.runOnContext(_ -> task.run());
  }
}
