package dev.parley.node.http.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.Key;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/// The versions, ciphers and protocols that the HTTPS port offers.
final class ServerContext extends DelegatingSslContext {

  /// The cipher suites of TLS 1.3, and those of TLS 1.2 with forward secrecy and AEAD.
  private static final List<String> CIPHERS =
      List.of(
          "TLS_AES_128_GCM_SHA256",
          "TLS_AES_256_GCM_SHA384",
          "TLS_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
          "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

  private static final int CACHED_SESSIONS = 256;

  private final Handshakes handshakes;

  ServerContext(ServerKeys keys, Handshakes handshakes) throws SSLException {
    super(ofJava(keys));
    this.handshakes = handshakes;
  }

  private static SslContext ofJava(ServerKeys keys) throws SSLException {
    return SslContextBuilder.forServer(keys)
        .sslProvider(SslProvider.JDK)
        .protocols("TLSv1.3", "TLSv1.2")
        .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
        .sessionCacheSize(CACHED_SESSIONS)
        .build();
  }

  @Override
  protected void initEngine(SSLEngine engine) {
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setAlgorithmConstraints(new OnlyCurves());
    // Set ALPN directly: with TLS 1.2, Java calls Netty's selector only after choosing the key.
    parameters.setApplicationProtocols(
        new String[] {"h2", "http/1.1", "http/1.0", ServerKeys.ACME_PROTOCOL});
    engine.setSSLParameters(parameters);
  }

  @Override
  public SslHandler newHandler(ByteBufAllocator allocator, Executor ofVertx) {
    return new TlsConnection(newEngine(allocator), handshakes);
  }

  @Override
  public SslHandler newHandler(
      ByteBufAllocator allocator, String peerHost, int peerPort, Executor ofVertx) {
    return newHandler(allocator, ofVertx);
  }

  /// Rejects key exchange in finite fields. No browser needs it, and an attacker would choose the
  /// largest field to make each handshake as slow as possible.
  private static final class OnlyCurves implements AlgorithmConstraints {

    @Override
    public boolean permits(Set<CryptoPrimitive> use, String name, AlgorithmParameters parameters) {
      return !name.startsWith("ffdhe");
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> use, Key key) {
      return true;
    }

    @Override
    public boolean permits(
        Set<CryptoPrimitive> use, String name, Key key, AlgorithmParameters parameters) {
      return true;
    }
  }
}
