package dev.parley.libp2p.net;

import dev.parley.base.failure.SocketFailures;
import dev.parley.base.netty.NettyContext;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.function.Consumer;

/// The TCP transport, for IPv4 and IPv6, with the native transport of Vert.x if it is configured.
public final class TcpTransport implements Transport {

  /// The kernel's queue of connections that were not accepted yet.
  private static final int BACKLOG = 256;

  private final VertxLoop loop;
  private final NettyContext context;
  private final io.vertx.core.spi.transport.Transport sockets;

  public TcpTransport(VertxLoop loop) {
    this.loop = loop;
    this.context = loop.context();
    this.sockets = context.transport();
  }

  /// Removes IPv4 wildcard addresses that are covered by an IPv6 wildcard with the same port.
  public static List<Multiaddr> withoutDoubles(List<Multiaddr> addresses) {
    return addresses.stream().filter(address -> !isCoveredByDualStack(address, addresses)).toList();
  }

  private static boolean isCoveredByDualStack(Multiaddr address, List<Multiaddr> addresses) {
    return "0.0.0.0".equals(address.host())
        && address.port() > 0
        && addresses.contains(Multiaddr.parse("/ip6/::/tcp/" + address.port()));
  }

  @Override
  public boolean reaches(Multiaddr address) {
    return address.isTcp() && address.port() > 0;
  }

  @Override
  public Future<RawConnection> dial(Multiaddr address, long timeoutMillis) {
    if (!reaches(address)) {
      return Future.failedFuture(unsupported(address));
    }
    return open(address, timeoutMillis).map(this::link);
  }

  /// Connects to the host and port of an address. The channel reads nothing yet.
  Future<Channel> open(Multiaddr address, long timeoutMillis) {
    TcpDial dial = new TcpDial(loop, this::connect, timeoutMillis);
    SocketNames.sockets(address, context).onSuccess(dial::start).onFailure(dial::fail);
    return dial.channel();
  }

  private static Libp2pException unsupported(Multiaddr address) {
    return new Libp2pException(Reason.UNSUPPORTED, "not an address of TCP: " + address);
  }

  private Future<Channel> connect(InetSocketAddress socket, long timeoutMillis) {
    Promise<Channel> promise = Promise.promise();
    new Bootstrap()
        .group(context.eventLoop())
        .channelFactory(sockets.channelFactory(false))
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(timeoutMillis, 60_000))
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_KEEPALIVE, true)
        .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .option(ChannelOption.AUTO_READ, false)
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK, ChannelLink.UNSENT)
        .handler(new ChannelInboundHandlerAdapter())
        .connect(socket)
        .addListener(
            (ChannelFuture done) -> context.execute(() -> connected(socket, done, promise)));
    return promise.future();
  }

  private void connected(InetSocketAddress socket, ChannelFuture done, Promise<Channel> promise) {
    if (!done.isSuccess()) {
      String message =
          SocketFailures.describe(done.cause()) + ": " + NetUtil.toSocketAddressString(socket);
      promise.fail(new Libp2pException(Reason.UNREACHABLE, message, done.cause()));
      return;
    }
    if (isOpen(done.channel())) {
      promise.complete(done.channel());
    } else {
      done.channel().close();
      promise.fail(new Libp2pException(Reason.UNREACHABLE, "the connection broke at once"));
    }
  }

  private static boolean isOpen(Channel channel) {
    return channel.isActive() && channel.remoteAddress() != null && channel.localAddress() != null;
  }

  private RawConnection link(Channel channel) {
    TcpLink link =
        new TcpLink((DuplexChannel) channel, context, ConnectionLimits.CONNECTION_MEMORY);
    channel.pipeline().addLast(link);
    return link;
  }

  @Override
  public Future<Listener> listen(Multiaddr address, Consumer<RawConnection> accepted) {
    if (!address.isTcp()) {
      return Future.failedFuture(unsupported(address));
    }
    return SocketNames.sockets(address, context)
        .compose(found -> bind(found.getFirst(), accepted))
        .recover(failure -> Future.failedFuture(refused(address, failure)));
  }

  private static Libp2pException refused(Multiaddr address, Throwable failure) {
    return new Libp2pException(
        Reason.UNREACHABLE, "cannot listen on " + address + ": " + failure.getMessage(), failure);
  }

  private Future<Listener> bind(InetSocketAddress socket, Consumer<RawConnection> accepted) {
    Promise<TcpListener> promise = Promise.promise();
    new ServerBootstrap()
        .group(context.eventLoop())
        .channelFactory(serverChannels(socket))
        .option(ChannelOption.SO_BACKLOG, BACKLOG)
        .option(ChannelOption.SO_REUSEADDR, true)
        .option(ChannelOption.RECVBUF_ALLOCATOR, oneByOne())
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true)
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, ChannelLink.UNSENT)
        .childHandler(new Accepting(channel -> accept(channel, accepted)))
        .bind(socket)
        .addListener((ChannelFuture bound) ->
            context.execute(() -> {
              if (bound.isSuccess()) {
                promise.complete(new TcpListener(bound.channel(), context));
              } else {
                promise.fail(
                    PortUnavailableException.diagnose(
                        socket.getAddress().getHostAddress(), socket.getPort(), bound.cause()));
              }
            }));
    return promise.future().compose(TcpListener::refreshAddresses).map(listener -> listener);
  }

  /// Returns the factory of listening channels, IPv4-only for an IPv4 address. A dual-stack socket
  /// on 0.0.0.0 would also listen on IPv6, bypassing an IPv4 firewall. With kqueue and io_uring,
  /// sockets stay dual-stack.
  private ChannelFactory<? extends ServerChannel> serverChannels(InetSocketAddress socket) {
    if (socket.getAddress() instanceof Inet4Address) {
      if (context.usesEpoll()) {
        return () -> new EpollServerSocketChannel(SocketProtocolFamily.INET);
      }
      if (context.usesNio()) {
        return () ->
            new NioServerSocketChannel(SelectorProvider.provider(), SocketProtocolFamily.INET);
      }
    }
    return sockets.serverChannelFactory(false);
  }

  /// Accepts one connection at a time, so that a pause takes effect at once.
  private static RecvByteBufAllocator oneByOne() {
    return new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(1);
  }

  private void accept(Channel channel, Consumer<RawConnection> accepted) {
    if (isOpen(channel)) {
      context.dispatch(link(channel), accepted::accept);
    } else {
      channel.close();
    }
  }

  /// A handler that waits until an accepted channel is active, and then replaces itself with the
  /// connection's.
  @Sharable
  private static final class Accepting extends ChannelInboundHandlerAdapter {

    private final Consumer<Channel> accepted;

    private Accepting(Consumer<Channel> accepted) {
      this.accepted = accepted;
    }

    @Override
    public void channelActive(ChannelHandlerContext netty) {
      netty.pipeline().remove(this);
      accepted.accept(netty.channel());
    }
  }

  @FunctionalInterface
  interface Connect {
    Future<Channel> to(InetSocketAddress socket, long timeoutMillis);
  }
}
