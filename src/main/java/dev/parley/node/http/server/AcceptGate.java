package dev.parley.node.http.server;

import dev.parley.base.LogThrottle;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies backpressure to the thread that accepts connections: it pauses while the event loops
/// have many new connections to open. Otherwise a flood of them would fill the heap before
/// [OpenConnections] counts the first one. Meanwhile the others wait in the kernel's queue.
final class AcceptGate extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(AcceptGate.class);

  private static final AttributeKey<Boolean> INSTALLED =
      AttributeKey.valueOf(AcceptGate.class, "installed");

  private static final int MAX_UNOPENED = 128;

  private final AtomicInteger unopened = new AtomicInteger();

  private AcceptGate() {}

  /// Installs the gate on the server channel of a connection, unless it is already there.
  static void install(Channel connection) {
    Channel server = connection.parent();
    if (server != null && server.attr(INSTALLED).setIfAbsent(Boolean.TRUE) == null) {
      server.pipeline().addFirst(new AcceptGate()).addLast(new Failures());
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    context.fireChannelRead(accepted);
    Channel server = context.channel();
    Channel connection = (Channel) accepted;
    if (!connection.isOpen()) {
      return;
    }
    if (unopened.incrementAndGet() == MAX_UNOPENED) {
      server.config().setAutoRead(false);
      if (unopened.get() <= MAX_UNOPENED / 2) {
        // Race: the event loops have drained the backlog meanwhile, and will not resume accepting.
        server.config().setAutoRead(true);
      }
    }
    // Runs after the event loop has opened this connection and all earlier ones.
    connection.eventLoop().execute(() -> opened(server));
  }

  private void opened(Channel server) {
    if (unopened.decrementAndGet() == MAX_UNOPENED / 2) {
      server.config().setAutoRead(true);
    }
  }

  /// Logs accept failures at most once a minute; Netty would log a stack trace each second.
  private static final class Failures extends ChannelInboundHandlerAdapter {

    private final LogThrottle failureLog = LogThrottle.oncePerMinute();

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (failureLog.tryAcquire()) {
        LOG.warn("connections cannot be accepted now: {}", cause.getMessage());
      }
    }
  }
}
