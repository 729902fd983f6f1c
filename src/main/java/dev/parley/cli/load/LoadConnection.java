package dev.parley.cli.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/// One keep-alive connection with at most one request in flight. Browsers do not pipeline, and the
/// node's HTTPS port disconnects clients that do.
final class LoadConnection {

  private final SocketChannel channel;
  private final SelectionKey key;
  private final ResponseParser parser = new ResponseParser();

  private final @Nullable TlsCodec tls;

  private boolean awaitsResponse;

  /// When the request in flight was due.
  private long dueNanos;

  private @Nullable ByteBuffer unwritten;

  private LoadConnection(SocketChannel channel, SelectionKey key, @Nullable TlsCodec tls) {
    this.tls = tls;
    this.channel = channel;
    this.key = key;
  }

  static LoadConnection open(LoadTarget target, Selector selector) throws IOException {
    SocketChannel channel =
        SocketChannel.open(new InetSocketAddress(target.url().getHost(), target.port()));
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      TlsCodec tls = target.usesTls() ? new TlsCodec(target) : null;
      if (tls != null) {
        tls.handshake(channel.socket());
      }
      channel.configureBlocking(false);
      SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
      LoadConnection connection = new LoadConnection(channel, key, tls);
      key.attach(connection);
      return connection;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  boolean isIdle() {
    return !awaitsResponse && unwritten == null;
  }

  boolean awaitsResponse() {
    return awaitsResponse;
  }

  void send(byte[] request, long dueNanos) throws IOException {
    this.dueNanos = dueNanos;
    awaitsResponse = true;
    ByteBuffer bytes =
        tls == null ? ByteBuffer.wrap(request) : tls.encrypt(ByteBuffer.wrap(request));
    channel.write(bytes);
    if (bytes.hasRemaining()) {
      unwritten = bytes;
      key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
    }
  }

  void writeRest() throws IOException {
    if (unwritten == null) {
      return;
    }
    channel.write(unwritten);
    if (!unwritten.hasRemaining()) {
      unwritten = null;
      key.interestOps(SelectionKey.OP_READ);
    }
  }

  /// Reads the available bytes; false if the node closed the connection.
  boolean read(ByteBuffer buffer, LatencyRecorder recorder) throws IOException {
    buffer.clear();
    boolean open = tls == null ? channel.read(buffer) >= 0 : tls.read(channel, buffer);
    long now = System.nanoTime();
    buffer.flip();
    parser.feed(
        buffer,
        (status, errorCode, bytes) -> {
          if (!awaitsResponse) {
            throw new ResponseParser.NotHttp("unsolicited response");
          }
          recorder.answered(dueNanos, now, status, errorCode, bytes);
          awaitsResponse = false;
        });
    return open && !parser.isFinished();
  }

  /// Closes the connection, and counts a request in flight as unanswered.
  void close(LatencyRecorder recorder) {
    key.cancel();
    try {
      channel.close();
    } catch (IOException _) {
      // A failed close is ignored, since the connection is being discarded.
    }
    if (awaitsResponse) {
      recorder.unanswered(dueNanos);
      awaitsResponse = false;
    }
  }
}
