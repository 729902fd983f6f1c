package dev.parley.node.turn;

import dev.parley.base.netty.Channels;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.tls.PortSharing;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards TURN over TCP from the HTTPS port to coturn. A TURN request begins with the byte 0, and
/// a TLS handshake with 22 (RFC 7983). Thread-safe.
///
/// A connection counts as an unfinished TLS handshake until coturn grants it an allocation, which
/// takes credentials. So strangers get the limits and the timeout of handshakes, and cannot
/// displace a call. Connections with an allocation are counted here, apart from those of HTTP.
public final class TurnForwarder implements PortSharing {

  private static final Logger LOG = LoggerFactory.getLogger(TurnForwarder.class);

  private static final int ALLOCATE_SUCCESS = 0x0103;
  private static final int MAX_RESPONSE_BYTES = 4096;

  /// Longer than the ten minutes within which a client refreshes an allocation by default.
  private static final int IDLE_SECONDS = 15 * 60;

  private final Vertx vertx;
  private final InetSocketAddress backend;
  private final HttpLimits limits;
  private final HttpMetrics metrics;
  private final AtomicBoolean isBackendDown = new AtomicBoolean();
  private final Map<Object, Integer> allocatedByIp = new HashMap<>();
  private int allocated;

  public TurnForwarder(
      Vertx vertx, InetSocketAddress backend, HttpLimits limits, HttpMetrics metrics) {
    this.vertx = vertx;
    this.backend = backend;
    this.limits = limits;
    this.metrics = metrics;
  }

  /// Returns how many connections may have an allocation.
  public static int maxConnections(HttpLimits limits) {
    return Math.max(64, limits.connections() / 8);
  }

  @Override
  public void watch(Channel client, Runnable endHandshake) {
    client
        .pipeline()
        .addFirst(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof ByteBuf first && first.getByte(first.readerIndex()) == 0) {
                  forward(client, first, endHandshake);
                } else {
                  context.pipeline().remove(this);
                  context.fireChannelRead(message);
                }
              }
            });
  }

  private void forward(Channel client, ByteBuf first, Runnable endHandshake) {
    while (client.pipeline().last() != null) {
      client.pipeline().removeLast();
    }
    client.config().setAutoRead(false);
    ChannelFuture connecting =
        Channels.bootstrap(vertx, client.eventLoop())
            .handler(new AllocationWatch(client, endHandshake))
            .connect(backend);
    Channel server = connecting.channel();
    client.pipeline().addLast(new Pipe(connecting, limits.request())).fireChannelRead(first);
    connecting.addListener(done -> {
      if (done.isSuccess()) {
        isBackendDown.set(false);
        server
            .pipeline()
            .addLast(
                new ReadTimeoutHandler(IDLE_SECONDS),
                new Pipe(client.newSucceededFuture(), limits.request()));
        client.config().setAutoRead(server.isWritable());
      } else {
        if (client.isOpen() && !isBackendDown.getAndSet(true)) {
          LOG.warn(
              "calls cannot be relayed, because turn.backend is unreachable: {}",
              done.cause().getMessage());
        }
        client.close();
      }
    });
  }

  private synchronized boolean acquire(Object ip) {
    if (allocated >= maxConnections(limits)
        || allocatedByIp.getOrDefault(ip, 0) >= limits.connectionsPerIp()) {
      return false;
    }
    allocated++;
    allocatedByIp.merge(ip, 1, Integer::sum);
    return true;
  }

  private synchronized void release(Object ip) {
    allocated--;
    allocatedByIp.computeIfPresent(ip, (_, count) -> count == 1 ? null : count - 1);
  }

  /// Reads the types of coturn's responses until one grants an allocation.
  private final class AllocationWatch extends LengthFieldBasedFrameDecoder {

    private final Channel client;
    private final Object ip;
    private final Runnable endHandshake;

    AllocationWatch(Channel client, Runnable endHandshake) {
      // A STUN header has two bytes of type, two of the body's length, and 16 more.
      super(MAX_RESPONSE_BYTES, 2, 2, 16, 0);
      this.client = client;
      this.ip =
          ClientIp.of(SocketAddress.inetSocketAddress((InetSocketAddress) client.remoteAddress()));
      this.endHandshake = endHandshake;
    }

    @Override
    protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf input)
        throws Exception {
      ByteBuf response = (ByteBuf) super.decode(context, input);
      if (response != null && response.getUnsignedShort(0) == ALLOCATE_SUCCESS) {
        context.pipeline().remove(this);
        if (acquire(ip)) {
          client.closeFuture().addListener(_ -> release(ip));
          endHandshake.run();
        } else {
          metrics.connectionRefused();
          client.close();
        }
      }
      return response;
    }
  }
}
