package dev.parley.libp2p.net;

import static java.util.Objects.requireNonNull;

import dev.parley.base.HttpsProxy;
import dev.parley.base.LateInit;
import dev.parley.base.TlsFailure;
import dev.parley.base.failure.SocketFailures;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.address.WebSocketAddress;
import dev.parley.libp2p.transport.RawConnection;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Dials one WebSocket address within one timeout: TCP, the proxy tunnel, TLS, and the HTTP
/// upgrade. A failure names its step. It is the channel's last handler until [WebSocketLink] takes
/// over.
final class WebSocketDial extends ChannelInboundHandlerAdapter {

  private static final int MAX_HEADER_BYTES = 16 << 10;

  private final VertxLoop loop;
  private final WebSocketAddress address;
  private final @Nullable HttpsProxy proxy;
  private final @Nullable SSLContext tls;
  private final Promise<RawConnection> promise = Promise.promise();
  @LateInit private Loop.Timer timeout;
  private @Nullable Channel channel;
  @LateInit private String step;

  /// Creates a dial.
  ///
  /// @param proxy null to connect directly
  /// @param tls null for an address without TLS
  WebSocketDial(
      VertxLoop loop,
      WebSocketAddress address,
      @Nullable HttpsProxy proxy,
      @Nullable SSLContext tls) {
    this.loop = loop;
    this.address = address;
    this.proxy = proxy;
    this.tls = tls;
  }

  Future<RawConnection> start(TcpTransport tcp, long timeoutMillis) {
    step = proxy == null ? "cannot connect" : "cannot use the proxy " + proxy + " (HTTPS_PROXY)";
    Multiaddr first = proxy == null ? address.socket() : Multiaddr.tcp(proxy.host(), proxy.port());
    timeout =
        loop.schedule(
            timeoutMillis,
            () -> fail(new Libp2pException(Reason.TIMEOUT, "the request timed out")));
    tcp.open(first, timeoutMillis).onComplete(this::connected, this::fail);
    return promise.future();
  }

  private void connected(Channel opened) {
    channel = opened;
    if (promise.future().isComplete()) {
      channel.close();
      return;
    }
    channel.pipeline().addLast(this);
    channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
    channel.config().setAutoRead(true);
    if (proxy == null) {
      secure();
      return;
    }
    exchange(tunnelRequest(), this::checkTunnel, this::secure);
  }

  private HttpRequest tunnelRequest() {
    HttpRequest request =
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.CONNECT, target());
    request.headers().set(HttpHeaderNames.HOST, target());
    if (requireNonNull(proxy).user() != null) {
      byte[] login = (proxy.user() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
      request
          .headers()
          .set(
              HttpHeaderNames.PROXY_AUTHORIZATION,
              "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return request;
  }

  /// Returns the host and port for the proxy's CONNECT request. The proxy resolves the name.
  private String target() {
    return NetUtil.toSocketAddressString(address.socket().host(), address.socket().port());
  }

  private void checkTunnel(HttpResponse answer) {
    if (answer.status().equals(HttpResponseStatus.OK)) {
      return;
    }
    String refusal = "opened no tunnel to " + target();
    if (answer.status().equals(HttpResponseStatus.PROXY_AUTHENTICATION_REQUIRED)) {
      refusal =
          requireNonNull(proxy).user() == null
              ? "wants a user and a password"
              : "refused the user or the password";
    }
    throw new Libp2pException(
        Reason.UNREACHABLE, "it " + refusal + " (HTTP status " + answer.status().code() + ")");
  }

  private void secure() {
    if (!address.tls()) {
      upgrade();
      return;
    }
    step = "TLS failed";
    SslHandler handler;
    try {
      handler = ClientTls.handler(requireNonNull(tls), address);
    } catch (IllegalArgumentException invalidName) {
      fail(invalidName);
      return;
    }
    add(handler);
    handler
        .handshakeFuture()
        .addListener(done -> {
          if (done.isSuccess()) {
            upgrade();
          } else {
            fail(done.cause());
          }
        });
  }

  private void upgrade() {
    step = "the WebSocket upgrade failed";
    ClientHandshaker handshaker = new ClientHandshaker(address);
    exchange(handshaker.request(), handshaker::check, this::finish);
  }

  /// Sends one request, and passes the bytes after its response to the handlers of the next step.
  private void exchange(HttpRequest request, Consumer<HttpResponse> check, Runnable nextStep) {
    HttpClientCodec codec =
        new HttpClientCodec(
            new HttpDecoderConfig().setMaxHeaderSize(MAX_HEADER_BYTES), false, false);
    add(codec);
    add(
        new SimpleChannelInboundHandler<HttpObject>() {
          @Override
          protected void channelRead0(ChannelHandlerContext netty, HttpObject part) {
            requireDecoded(part);
            if (part instanceof HttpResponse answer) {
              check.accept(answer);
            } else if (part instanceof LastHttpContent && !promise.future().isComplete()) {
              netty.pipeline().remove(this);
              codec.removeOutboundHandler();
              nextStep.run();
              netty.pipeline().remove(codec);
            }
          }
        });
    requireNonNull(channel).writeAndFlush(request, channel.voidPromise());
  }

  private static void requireDecoded(HttpObject part) {
    if (part.decoderResult().cause() instanceof TooLongFrameException) {
      throw new Libp2pException(Reason.VIOLATION, "the headers of the answer are too long");
    } else if (part.decoderResult().isFailure()) {
      throw new Libp2pException(Reason.UNSUPPORTED, "the answer is not HTTP");
    }
  }

  private void add(ChannelHandler handler) {
    requireNonNull(channel)
        .pipeline()
        .addBefore(channel.pipeline().context(this).name(), null, handler);
  }

  /// Completes the dial. Behind a proxy the server's IP address is unknown, so the dialled address
  /// is reported.
  private void finish() {
    if (promise.future().isComplete()) {
      return;
    }
    timeout.cancel();
    requireNonNull(channel).pipeline().remove(this);
    Multiaddr local = SocketNames.address((InetSocketAddress) channel.localAddress());
    WebSocketAddress remote =
        proxy == null
            ? address.at(SocketNames.address((InetSocketAddress) channel.remoteAddress()))
            : address;
    Multiaddr near = Multiaddr.parse(local + (address.tls() ? "/tls/ws" : "/ws"));
    RawConnection link = WebSocketLink.dialled(channel, loop, near, remote.multiaddr());
    loop.context().dispatch(link, promise::complete);
  }

  private void fail(Throwable failure) {
    if (promise.future().isComplete()) {
      return;
    }
    timeout.cancel();
    Throwable cause =
        failure instanceof DecoderException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    Reason reason = cause instanceof Libp2pException known ? known.reason() : Reason.UNREACHABLE;
    String message = address.url() + ": " + step + ": " + explain(cause);
    Throwable explained = new Libp2pException(reason, message, cause);
    loop.context().dispatch(explained, promise::fail);
    if (channel != null) {
      channel.close();
    }
  }

  private static String explain(Throwable cause) {
    if (cause instanceof NotSslRecordException) {
      return "the server does not speak TLS on this port";
    }
    if (cause instanceof ClosedChannelException) {
      return "the other side closed the connection";
    }
    return TlsFailure.explain(cause).orElseGet(() -> SocketFailures.describe(cause));
  }

  @Override
  public void channelRead(ChannelHandlerContext netty, Object message) {
    // Discard the remainder of a rejected HTTP response.
    ReferenceCountUtil.release(message);
  }

  @Override
  public void channelInactive(ChannelHandlerContext netty) {
    fail(new ClosedChannelException());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext netty, Throwable failure) {
    fail(failure);
  }
}
