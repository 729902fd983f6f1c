package dev.parley.node.http.tls;

import dev.parley.base.LateInit;
import dev.parley.node.http.server.ConnectionSettings;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// The TLS of one connection. Vert.x reports a connection only after its handshake, so the limits
/// for the time before are applied here.
final class TlsConnection extends SslHandler {

  /// The limit on buffered ciphertext: two TLS records. More accumulates only while a handshake
  /// task is queued.
  private static final int MAX_UNDECRYPTED_BYTES = 32 * 1024;

  /// The limit on outbound TLS protocol messages. A handshake needs fewer than ten.
  private static final int MAX_TLS_MESSAGES = 64;

  private static final int HALF_A_RECORD = 8 * 1024;

  /// How long a closed connection waits for a client that does not read.
  private static final long CLOSE_MS = 200;

  private final Handshakes handshakes;
  private final Steps steps;
  private boolean isFlushing;
  private int messages;

  TlsConnection(SSLEngine engine, Handshakes handshakes) {
    this(engine, handshakes, new Steps(handshakes));
  }

  private TlsConnection(SSLEngine engine, Handshakes handshakes, Steps steps) {
    super(engine, steps);
    this.handshakes = handshakes;
    this.steps = steps;
    setCloseNotifyFlushTimeoutMillis(CLOSE_MS);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) throws Exception {
    super.handlerAdded(context);
    steps.context = context;
    context.pipeline().addBefore(context.name(), null, new MessageLimit());
    context.pipeline().addAfter(context.name(), null, new ChallengeEnd());
    ConnectionSettings.accepted(context.channel());
    handshakes.begin(context.channel());
  }

  @Override
  public @Nullable String applicationProtocol() {
    String protocol = engine().getApplicationProtocol();
    return protocol == null || protocol.isEmpty() ? null : protocol;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    super.channelRead(context, message);
    if (actualReadableBytes() > MAX_UNDECRYPTED_BYTES) {
      context.close();
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise)
      throws Exception {
    if (message instanceof ByteBuf data) {
      // Netty also encrypts waiting data while it reads, and MessageLimit counts those records.
      messages = Math.max(0, messages - 1 - data.readableBytes() / HALF_A_RECORD);
    }
    super.write(context, message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) throws Exception {
    boolean wasFlushing = isFlushing;
    isFlushing = true;
    try {
      super.flush(context);
    } finally {
      isFlushing = wasFlushing;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    // Cancel the queued handshake task, which would keep the closed connection in memory.
    if (steps.last != null) {
      handshakes.cancel(steps.last);
    }
    super.channelInactive(context);
  }

  /// Passes the steps of the handshake to their threads.
  private static final class Steps implements Executor {

    private final Handshakes handshakes;
    @LateInit private ChannelHandlerContext context;
    private volatile @Nullable Runnable last;

    Steps(Handshakes handshakes) {
      this.handshakes = handshakes;
    }

    @Override
    public void execute(Runnable step) {
      if (((SslHandler) context.handler()).handshakeFuture().isDone()) {
        // Reject TLS 1.2 renegotiation, which would bypass the handshake limits.
        context.close();
        return;
      }
      last = step;
      handshakes.compute(step);
    }
  }

  /// Limits outbound TLS protocol messages. TLS 1.3 responds to each KeyUpdate request, so a client
  /// that floods them and never reads could exhaust the memory.
  private final class MessageLimit extends ChannelOutboundHandlerAdapter {

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (isFlushing || ++messages <= MAX_TLS_MESSAGES) {
        context.write(message, promise);
        return;
      }
      ReferenceCountUtil.release(message);
      promise.tryFailure(new ClosedChannelException());
      context.close();
    }
  }

  /// Closes an ACME validation connection, which needs only the handshake.
  private final class ChallengeEnd extends ChannelInboundHandlerAdapter {

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (!(event instanceof SslHandshakeCompletionEvent completion && completion.isSuccess())) {
        context.fireUserEventTriggered(event);
      } else if (ServerKeys.ACME_PROTOCOL.equals(applicationProtocol())) {
        context.close();
      } else {
        steps.last = null;
        context.fireUserEventTriggered(event);
        context.pipeline().remove(this);
      }
    }
  }
}
