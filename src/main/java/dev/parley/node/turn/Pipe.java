package dev.parley.node.turn;

import dev.parley.node.http.server.ConnectionSettings;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.timeout.ReadTimeoutException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the input of a socket to another one on the same event loop, with backpressure and
/// half-close. Each of the two sockets needs a pipe to the other.
final class Pipe extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(Pipe.class);

  private static final WriteBufferWaterMark UNSENT = new WriteBufferWaterMark(8 * 1024, 16 * 1024);

  /// The bound on unsent bytes where backpressure fails: epoll reads a half-closed socket to its
  /// end.
  private static final int MAX_UNSENT_BYTES = 64 * 1024;

  private final ChannelFuture connected;
  private final Channel target;
  private final Duration halfClosed;
  private ChannelFuture lastWrite;
  private int unsent;

  /// @param connected completes when the target is connected
  /// @param halfClosed how long the connection may stay half-closed
  Pipe(ChannelFuture connected, Duration halfClosed) {
    this.connected = connected;
    this.target = connected.channel();
    this.halfClosed = halfClosed;
    lastWrite = connected;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    ConnectionSettings.limitReads(context.channel());
    context
        .channel()
        .config()
        .setWriteBufferWaterMark(UNSENT)
        .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf data = (ByteBuf) message;
    int bytes = data.readableBytes();
    unsent += bytes;
    if (unsent > MAX_UNSENT_BYTES || connected.cause() != null) {
      data.release();
      context.close();
      return;
    }
    ChannelPromise written = target.newPromise();
    lastWrite =
        written.addListener(done -> {
          unsent -= bytes;
          if (!done.isSuccess()) {
            target.close();
          }
        });
    connected.addListener(_ -> target.writeAndFlush(data, written));
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    target.config().setAutoRead(context.channel().isWritable());
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      DuplexChannel source = (DuplexChannel) context.channel();
      Runnable close = source::close;
      Future<?> timeout =
          context.executor().schedule(close, halfClosed.toMillis(), TimeUnit.MILLISECONDS);
      source.closeFuture().addListener(_ -> timeout.cancel(false));
      lastWrite.addListener(written -> {
        if (written.isSuccess() && !source.isOutputShutdown()) {
          ((DuplexChannel) target).shutdownOutput();
        } else {
          source.close();
        }
      });
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (target.isOpen()) {
      target.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException
        || cause instanceof ReadTimeoutException
        || cause instanceof TooLongFrameException)) {
      LOG.warn("a forwarded TURN connection has failed", cause);
    }
    context.close();
  }
}
