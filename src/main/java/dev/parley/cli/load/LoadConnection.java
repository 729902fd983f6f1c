package dev.parley.cli.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// One keep-alive connection with a bounded number of requests in flight.
final class LoadConnection {

  private final SocketChannel channel;
  private final SelectionKey key;
  private final ResponseParser parser = new ResponseParser();

  /// When each request in flight was due, the oldest at `first`.
  private final long[] due;

  private final @Nullable TlsCodec tls;

  private int first;
  private int inFlight;
  private @Nullable ByteBuffer unwritten;

  private LoadConnection(
      SocketChannel channel, SelectionKey key, @Nullable TlsCodec tls, int depth) {
    this.tls = tls;
    this.channel = channel;
    this.key = key;
    due = new long[depth];
  }

  static LoadConnection open(LoadTarget target, Selector selector, int depth) throws IOException {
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
      LoadConnection connection = new LoadConnection(channel, key, tls, depth);
      key.attach(connection);
      return connection;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  boolean hasRoom() {
    return inFlight < due.length && unwritten == null;
  }

  int inFlight() {
    return inFlight;
  }

  void send(byte[] request, long dueNanos) throws IOException {
    due[(first + inFlight++) % due.length] = dueNanos;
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
          if (inFlight == 0) {
            throw new ResponseParser.NotHttp("unsolicited response");
          }
          recorder.answered(due[first], now, status, errorCode, bytes);
          first = (first + 1) % due.length;
          inFlight--;
        });
    return open && !parser.isFinished();
  }

  /// Closes the connection, and counts the requests in flight as unanswered.
  void close(LatencyRecorder recorder) {
    key.cancel();
    try {
      channel.close();
    } catch (IOException _) {
      // A failed close is ignored, since the connection is being discarded.
    }
    for (int i = 0; i < inFlight; i++) {
      recorder.unanswered(due[(first + i) % due.length]);
    }
    inFlight = 0;
    Arrays.fill(due, 0);
  }
}
