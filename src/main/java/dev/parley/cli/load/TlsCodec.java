package dev.parley.cli.load;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/// The client side of TLS for one non-blocking connection.
final class TlsCodec {

  private static final int HANDSHAKE_TIMEOUT_MS = 30_000;

  private final SSLEngine engine;
  private final ByteBuffer received;
  private ByteBuffer encrypted;

  TlsCodec(LoadTarget target) {
    engine = target.tls().createSSLEngine(target.url().getHost(), target.port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    parameters.setApplicationProtocols(new String[] {"http/1.1"});
    engine.setSSLParameters(parameters);
    received = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
    encrypted = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
  }

  /// Performs the handshake. The socket must still be in blocking mode.
  void handshake(Socket socket) throws IOException {
    socket.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
    ReadableByteChannel in = Channels.newChannel(socket.getInputStream());
    ByteBuffer plaintext = ByteBuffer.allocate(received.capacity());
    engine.beginHandshake();
    while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      switch (engine.getHandshakeStatus()) {
        case NEED_TASK -> engine.getDelegatedTask().run();
        case NEED_WRAP -> socket.getChannel().write(encrypt(ByteBuffer.allocate(0)));
        default -> {
          Status status = engine.unwrap(received.flip(), plaintext).getStatus();
          received.compact();
          if (status == Status.CLOSED
              || (status == Status.BUFFER_UNDERFLOW && in.read(received) < 0)) {
            throw new SSLException("the node closed the connection during the TLS handshake");
          }
        }
      }
    }
  }

  /// Encrypts all of `plaintext`. The result is valid until the next call.
  ByteBuffer encrypt(ByteBuffer plaintext) throws SSLException {
    encrypted.clear();
    Status status;
    do {
      status = engine.wrap(plaintext, encrypted).getStatus();
      if (status == Status.CLOSED) {
        throw new SSLException("the TLS connection is closed");
      }
      if (status == Status.BUFFER_OVERFLOW) {
        encrypted = ByteBuffer.allocate(2 * encrypted.capacity()).put(encrypted.flip());
      }
    } while (plaintext.hasRemaining() || status != Status.OK);
    return encrypted.flip();
  }

  /// Reads once, and decrypts all complete records. Returns false at the end of the stream.
  boolean read(ReadableByteChannel channel, ByteBuffer plaintext) throws IOException {
    boolean open = channel.read(received) >= 0;
    received.flip();
    SSLEngineResult result;
    do {
      result = engine.unwrap(received, plaintext);
    } while (result.bytesConsumed() > 0 && received.hasRemaining());
    received.compact();
    return open && !engine.isInboundDone();
  }
}
