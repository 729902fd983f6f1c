package dev.parley.compat.demos.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiConsumer;

/** A WebSocket client that needs little memory, since a benchmark has thousands of them. */
final class DemosLoadConnection {

  private static final int MAX_FRAME = 16 * 1024 * 1024;
  private static final int PING = 9;
  private static final int TEXT = 1;
  private static final int PONG = 0x8a;
  private static final int MASKED = 0x80;
  private static final byte[] NOTHING = {};

  final int number;

  private final SocketChannel channel;
  private final SelectionKey key;
  private boolean upgraded;

  /** The received part of an incomplete frame. */
  private byte[] rest = NOTHING;

  private ByteBuffer unwritten;

  private DemosLoadConnection(int number, SocketChannel channel, SelectionKey key) {
    this.number = number;
    this.channel = channel;
    this.key = key;
  }

  static DemosLoadConnection open(int number, InetSocketAddress target, Selector selector)
      throws IOException {
    SocketChannel channel = SocketChannel.open(target);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    channel.configureBlocking(false);
    SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
    DemosLoadConnection connection = new DemosLoadConnection(number, channel, key);
    key.attach(connection);
    return connection;
  }

  /** Sends bytes; keeps the rest if the socket is full. */
  void send(byte[] bytes) throws IOException {
    ByteBuffer all = ByteBuffer.wrap(bytes);
    if (unwritten != null) {
      all =
          ByteBuffer.allocate(unwritten.remaining() + bytes.length)
              .put(unwritten)
              .put(bytes)
              .flip();
    }
    channel.write(all);
    unwritten = all.hasRemaining() ? all : null;
    key.interestOps(
        unwritten == null ? SelectionKey.OP_READ : SelectionKey.OP_READ | SelectionKey.OP_WRITE);
  }

  void writeRest() throws IOException {
    send(NOTHING);
  }

  /**
   * Reads from the socket; false if the server closed the connection.
   *
   * @param received called with each text, and first with an empty one after the upgrade
   */
  boolean read(ByteBuffer buffer, BiConsumer<DemosLoadConnection, byte[]> received)
      throws IOException {
    buffer.clear();
    if (channel.read(buffer) < 0) {
      return false;
    }
    buffer.flip();
    byte[] bytes = Arrays.copyOf(rest, rest.length + buffer.remaining());
    buffer.get(bytes, rest.length, buffer.remaining());
    int used = upgraded ? 0 : upgrade(bytes, received);
    used = upgraded ? frames(bytes, used, received) : 0;
    rest = used == bytes.length ? NOTHING : Arrays.copyOfRange(bytes, used, bytes.length);
    return true;
  }

  private int upgrade(byte[] bytes, BiConsumer<DemosLoadConnection, byte[]> received)
      throws IOException {
    String head = new String(bytes, StandardCharsets.ISO_8859_1);
    int end = head.indexOf("\r\n\r\n");
    if (end < 0) {
      return 0;
    }
    if (!head.startsWith("HTTP/1.1 101")) {
      throw new IOException("WebSocket upgrade failed: " + head.lines().findFirst().get());
    }
    upgraded = true;
    received.accept(this, NOTHING);
    return end + 4;
  }

  private int frames(byte[] bytes, int from, BiConsumer<DemosLoadConnection, byte[]> received)
      throws IOException {
    int at = from;
    while (bytes.length - at >= 2) {
      ByteBuffer header = ByteBuffer.wrap(bytes, at, bytes.length - at);
      int opcode = header.get() & 0x0f;
      long length = header.get() & 0x7f;
      if (header.remaining() < (length == 126 ? 2 : length == 127 ? 8 : 0)) {
        return at;
      }
      length =
          length == 126 ? header.getShort() & 0xffff : length == 127 ? header.getLong() : length;
      if (length < 0 || length > MAX_FRAME) {
        throw new IOException("the server sent a frame of " + length + " bytes");
      }
      if (header.remaining() < length) {
        return at;
      }
      int start = header.position();
      at = start + (int) length;
      if (opcode == TEXT) {
        received.accept(this, Arrays.copyOfRange(bytes, start, at));
      } else if (opcode == PING) {
        send(pong(bytes, start, (int) length));
      }
    }
    return at;
  }

  /** A pong with the bytes of the ping, and a mask of zeros. */
  private static byte[] pong(byte[] bytes, int start, int length) {
    return ByteBuffer.allocate(6 + length)
        .put((byte) PONG)
        .put((byte) (MASKED | length))
        .putInt(0)
        .put(bytes, start, length)
        .array();
  }

  void close() {
    key.cancel();
    try {
      channel.close();
    } catch (IOException e) {
      // The connection is unusable anyway.
    }
  }
}
