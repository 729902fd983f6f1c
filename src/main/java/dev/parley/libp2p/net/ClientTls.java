package dev.parley.libp2p.net;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.WebSocketAddress;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/// Client-side TLS for WebSocket dials, with certificate and host name verification.
final class ClientTls {

  private ClientTls() {}

  static SslHandler handler(SSLContext tls, WebSocketAddress server) {
    String name = server.name().replaceFirst("\\.$", "");
    SSLEngine engine = tls.createSSLEngine(name, server.socket().port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    parameters.setApplicationProtocols(new String[] {"http/1.1"});
    if (IpNetwork.ofIp(name) == null) {
      parameters.setServerNames(List.of(new SNIHostName(name)));
    }
    engine.setSSLParameters(parameters);
    SslHandler handler = new SslHandler(engine);
    // Disable the TLS handshake timeout, since the dial has its own.
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }
}
