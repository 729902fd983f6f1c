package dev.parley.libp2p.net;

import dev.parley.base.netty.NettyContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import java.net.InetSocketAddress;

/// A raw connection over TCP.
final class TcpLink extends ChannelLink {

  private final DuplexChannel channel;

  TcpLink(DuplexChannel channel, NettyContext context, int maxUnsent) {
    super(
        channel,
        context,
        maxUnsent,
        SocketNames.address((InetSocketAddress) channel.localAddress()),
        SocketNames.address((InetSocketAddress) channel.remoteAddress()));
    this.channel = channel;
  }

  @Override
  void send(ByteBuf bytes) {
    channel.write(bytes, channel.voidPromise());
  }

  @Override
  ChannelFuture sendEnd() {
    ChannelPromise ended = channel.newPromise();
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> channel.shutdownOutput(ended));
    return ended;
  }

  @Override
  public void channelRead(ChannelHandlerContext netty, Object message) {
    received((ByteBuf) message);
  }
}
