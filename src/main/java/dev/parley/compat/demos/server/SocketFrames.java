package dev.parley.compat.demos.server;

import dev.parley.base.netty.Channels;
import dev.parley.compat.demos.server.SocketCounters.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/// Reads WebSocket frames in the Netty pipeline, before Vert.x. Vert.x would queue pongs and
/// messages for slow clients without a limit, and doesn't tell how much of a frame has arrived.
final class SocketFrames extends ChannelInboundHandlerAdapter {

  private static final int SHORT = 125;
  private static final int MEDIUM = 65_535;

  private final Socket socket;
  private final int messageBytes;
  private @Nullable ByteArrayOutputStream fragments;

  private SocketFrames(Socket socket, int messageBytes) {
    this.socket = socket;
    this.messageBytes = messageBytes;
  }

  static void install(ChannelPipeline pipeline, Socket socket, int messageBytes) {
    pipeline.addFirst(new ArrivingBytes(socket));
    Channels.addBeforeVertx(pipeline, new SocketFrames(socket, messageBytes));
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    socket.placed(context);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof WebSocketFrame frame)) {
      context.fireChannelRead(message);
      return;
    }
    try {
      socket.inContext(() -> received(frame));
    } finally {
      ReferenceCountUtil.release(frame);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    socket.readComplete();
    context.fireChannelReadComplete();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    socket.inContext(socket::gone);
    context.fireChannelInactive();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    // The decoder has already sent a close frame with the right code.
    boolean large =
        failure instanceof TooLongFrameException
            || failure instanceof CorruptedWebSocketFrameException corrupted
                && corrupted.closeStatus() == WebSocketCloseStatus.MESSAGE_TOO_BIG;
    socket.cut(large ? Reason.TOO_LARGE : Reason.BROKEN);
  }

  private void received(WebSocketFrame frame) {
    ByteBuf content = frame.content();
    socket.frameArrived(wireLength(content.readableBytes()));
    switch (frame) {
      case PingWebSocketFrame _ -> socket.send(new PongWebSocketFrame(content.copy()));
      case CloseWebSocketFrame close -> socket.finish(close.statusCode());
      case PongWebSocketFrame _ -> socket.pong(content);
      default -> part(content, frame.isFinalFragment());
    }
  }

  private void part(ByteBuf content, boolean last) {
    if (fragments == null && last) {
      socket.arrived(ByteBufUtil.getBytes(content));
      return;
    }
    if (fragments == null) {
      fragments = new ByteArrayOutputStream(content.readableBytes());
    }
    if (fragments.size() + content.readableBytes() > messageBytes) {
      socket.cut(Reason.TOO_LARGE);
      return;
    }
    byte[] bytes = ByteBufUtil.getBytes(content);
    fragments.write(bytes, 0, bytes.length);
    if (last) {
      byte[] whole = fragments.toByteArray();
      fragments = null;
      socket.gathered(0);
      socket.arrived(whole);
    } else {
      socket.gathered(fragments.size() + 1);
    }
  }

  /// The length of a masked frame; the decoder refuses lengths that aren't in their shortest form.
  private static int wireLength(int payload) {
    int length = payload <= SHORT ? 0 : payload <= MEDIUM ? 2 : 8;
    return 2 + length + 4 + payload;
  }

  /// Counts received bytes, before the frame decoder.
  private static final class ArrivingBytes extends ChannelInboundHandlerAdapter {

    private final Socket socket;

    ArrivingBytes(Socket socket) {
      this.socket = socket;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (socket.mayHold(((ByteBuf) message).readableBytes())) {
        context.fireChannelRead(message);
      } else {
        ReferenceCountUtil.release(message);
      }
    }
  }
}
