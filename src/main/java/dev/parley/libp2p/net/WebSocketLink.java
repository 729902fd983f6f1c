package dev.parley.libp2p.net;

import dev.parley.base.TokenBucket;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;

/// A raw connection over a WebSocket, on the client or server side. Bytes travel in binary frames,
/// whose boundaries are ignored. A Close frame half-closes the connection.
public final class WebSocketLink extends ChannelLink {

  /// The maximum size of a received frame, which fits the several Noise messages that some
  /// implementations combine.
  private static final int MAX_FRAME = 256 << 10;

  /// The maximum size of a sent frame: one Noise message with its length prefix.
  private static final int SENT_FRAME = 0xffff + 2;

  /// The combined rate limit on WebSocket pings and pongs, equal to that on yamux pings.
  private static final int PINGS_PER_SECOND = 100;

  private static final int PINGS_AT_ONCE = 1_000;

  private final Channel channel;
  private final VertxLoop loop;
  private final TokenBucket pings;
  private boolean closeSent;

  private WebSocketLink(Channel channel, VertxLoop loop, Multiaddr local, Multiaddr remote) {
    super(channel, loop.context(), ConnectionLimits.CONNECTION_MEMORY, local, remote);
    this.channel = channel;
    this.loop = loop;
    this.pings = new TokenBucket(PINGS_PER_SECOND, PINGS_AT_ONCE, loop.now());
  }

  /// Wraps a server-side channel whose upgrade was accepted with status 101. Call it on the host's
  /// event loop, with which the channel must be registered. Its pipeline may contain TLS, but no
  /// HTTP codec.
  public static RawConnection accepted(
      Channel channel, VertxLoop loop, Multiaddr local, Multiaddr remote) {
    return new WebSocketLink(channel, loop, local, remote).install(false);
  }

  /// Wraps a client-side channel whose upgrade was accepted with status 101.
  static RawConnection dialled(Channel channel, VertxLoop loop, Multiaddr local, Multiaddr remote) {
    return new WebSocketLink(channel, loop, local, remote).install(true);
  }

  private RawConnection install(boolean isClient) {
    channel.config().setAutoRead(false).setWriteBufferWaterMark(UNSENT);
    channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    WebSocketDecoderConfig frames =
        WebSocketDecoderConfig.newBuilder()
            .expectMaskedFrames(!isClient)
            .maxFramePayloadLength(MAX_FRAME)
            .closeOnProtocolViolation(false)
            .build();
    channel
        .pipeline()
        .addLast(new WebSocket13FrameEncoder(isClient), new WebSocket13FrameDecoder(frames), this);
    return this;
  }

  @Override
  void send(ByteBuf bytes) {
    while (bytes.readableBytes() > SENT_FRAME) {
      ByteBuf part = bytes.readRetainedSlice(SENT_FRAME);
      channel.write(new BinaryWebSocketFrame(part), channel.voidPromise());
    }
    channel.write(new BinaryWebSocketFrame(bytes), channel.voidPromise());
  }

  @Override
  ChannelFuture sendEnd() {
    closeSent = true;
    return channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
  }

  @Override
  public void channelRead(ChannelHandlerContext netty, Object message) {
    WebSocketFrame frame = (WebSocketFrame) message;
    try {
      switch (frame) {
        case BinaryWebSocketFrame _, ContinuationWebSocketFrame _ ->
            received(frame.content().retain());
        case CloseWebSocketFrame _ -> receivedEnd();
        case TextWebSocketFrame _ ->
            abort(new Libp2pException(Reason.VIOLATION, "the peer sent a text frame"));
        default -> {
          if (!pings.tryTake(loop.now())) {
            abort(new Libp2pException(Reason.VIOLATION, "the peer sent too many pings"));
          } else if (frame instanceof PingWebSocketFrame) {
            answerPing(frame.content());
          }
        }
      }
    } finally {
      frame.release();
    }
  }

  /// Responds to a ping only while the channel is writable, so that a peer that never reads cannot
  /// exhaust the memory.
  private void answerPing(ByteBuf payload) {
    if (!closeSent && channel.isWritable()) {
      channel.writeAndFlush(new PongWebSocketFrame(payload.retain()), channel.voidPromise());
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext netty, Throwable failure) {
    if (failure instanceof CorruptedWebSocketFrameException) {
      String message = "the peer sent an invalid WebSocket frame: " + failure.getMessage();
      abort(new Libp2pException(Reason.VIOLATION, message));
    } else {
      super.exceptionCaught(netty, failure);
    }
  }
}
