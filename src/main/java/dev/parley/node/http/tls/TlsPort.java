package dev.parley.node.http.tls;

import dev.parley.base.netty.Channels;
import dev.parley.node.http.server.Http2Limits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.server.RateLimit;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.io.UncheckedIOException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// The state shared by all event loops of the HTTPS port. Thread-safe.
public final class TlsPort {

  private final ServerKeys keys;
  private final Handshakes handshakes;
  private final SslContext context;

  /// Blocks while the JDK initializes its TLS provider.
  public TlsPort(
      Certificates certificates,
      HttpLimits limits,
      RateLimit perIp,
      HttpMetrics metrics,
      @Nullable PortSharing sharing) {
    keys = new ServerKeys(certificates);
    handshakes = new Handshakes(limits, perIp, metrics, sharing);
    try {
      context = new ServerContext(keys, handshakes);
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Adds TLS and HTTP/2 to the options of a server.
  public HttpServerOptions secure(HttpServerOptions server) {
    server.setSsl(true).setUseAlpn(true).setKeyCertOptions(KeyCertOptions.wrap(keys));
    server.setSslEngineOptions(new Engine());
    // Handshakes has a timeout that also covers the start of HTTP/2.
    server.setSslHandshakeTimeout(0);
    Http2Limits.announce(server);
    return server;
  }

  /// Ends the handshake phase when Vert.x reports a connection. The HTTP limits apply from then on.
  public void opened(HttpConnection connection) {
    handshakes.end(Channels.of(connection));
  }

  /// Makes Vert.x use the context of this port.
  private final class Engine extends JdkSSLEngineOptions {

    @Override
    public Engine copy() {
      return this;
    }

    @Override
    public SslContextFactory sslContextFactory() {
      return () -> context;
    }
  }
}
