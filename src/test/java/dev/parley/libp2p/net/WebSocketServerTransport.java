package dev.parley.libp2p.net;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Consumer;

/// A transport that listens for WebSockets with Netty's handshake, and dials as a host does.
public final class WebSocketServerTransport implements Transport {

  private final VertxLoop loop;
  private final Transport dialler;

  public WebSocketServerTransport(VertxLoop loop) {
    this.loop = loop;
    this.dialler = new SocketTransports(loop);
  }

  @Override
  public boolean reaches(Multiaddr address) {
    return dialler.reaches(address);
  }

  @Override
  public Future<RawConnection> dial(Multiaddr address, long timeoutMillis) {
    return dialler.dial(address, timeoutMillis);
  }

  @Override
  public Future<Listener> listen(Multiaddr address, Consumer<RawConnection> accepted) {
    Promise<Listener> promise = loop.context().promise();
    new ServerBootstrap()
        .group(loop.context().eventLoop())
        .channelFactory(loop.context().transport().serverChannelFactory(false))
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(
                        new HttpServerCodec(), new HttpObjectAggregator(0), new Upgrade(accepted));
              }
            })
        .bind(SocketNames.socket(address))
        .addListener((ChannelFuture bound) -> {
          if (bound.isSuccess()) {
            promise.complete(listener(bound.channel()));
          } else {
            promise.fail(new Libp2pException(Reason.UNREACHABLE, "cannot listen"));
          }
        });
    return promise.future();
  }

  private Listener listener(Channel channel) {
    return new Listener() {
      @Override
      public Multiaddr address() {
        return webSocket(channel.localAddress());
      }

      @Override
      public Future<Void> close() {
        return new TcpListener(channel, loop.context()).close();
      }
    };
  }

  private static Multiaddr webSocket(SocketAddress socket) {
    return Multiaddr.parse(SocketNames.address((InetSocketAddress) socket) + "/ws");
  }

  private final class Upgrade extends SimpleChannelInboundHandler<FullHttpRequest> {

    private final Consumer<RawConnection> accepted;

    Upgrade(Consumer<RawConnection> accepted) {
      this.accepted = accepted;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext netty, FullHttpRequest request) {
      new WebSocketServerHandshaker13("/", null, false, 0)
          .handshake(netty.channel(), request)
          .addListener(_ -> loop.execute(() -> takeOver(netty.channel())));
    }

    private void takeOver(Channel channel) {
      ChannelPipeline pipeline = channel.pipeline();
      while (pipeline.last() != null) {
        pipeline.removeLast();
      }
      Multiaddr local = webSocket(channel.localAddress());
      Multiaddr remote = webSocket(channel.remoteAddress());
      accepted.accept(WebSocketLink.accepted(channel, loop, local, remote));
    }
  }
}
