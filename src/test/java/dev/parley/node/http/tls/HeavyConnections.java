package dev.parley.node.http.tls;

import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/// HTTP/2 connections of a stranger that make the node keep as much as they can.
public final class HeavyConnections implements AutoCloseable {

  /// As many as fit into a frame.
  static final int MOST_SETTINGS = 2_730;

  private static final int UNKNOWN_FRAME = 0x7f;

  private final Deque<RawHttp2> open = new ArrayDeque<>();

  /// Opens another one, and sends the largest settings and head. Keeps the newest thousand.
  public void add(int port, String from) throws IOException {
    RawHttp2 connection = add(port, from, MOST_SETTINGS);
    connection.request("GET", "/node", Map.of("x", "0".repeat(8_000)), 0);
    if (open.size() > 1_000) {
      open.remove().close();
    }
  }

  /// Sends unknown settings, every other time twice, and fills the table of headers. Waits for the
  /// answer.
  RawHttp2 add(int port, String from, int unknownSettings) throws IOException {
    ByteBuffer settings = ByteBuffer.allocate(6 * unknownSettings);
    for (int i = 0; i < unknownSettings; i++) {
      settings.putShort((short) (100 + i)).putInt(1_000 + i);
    }
    RawHttp2 connection = new RawHttp2(TestTls.plain(port, from), settings.array());
    if (open.size() % 2 == 0) {
      connection.send(Http2FrameTypes.SETTINGS, 0, 0, settings.array());
    }
    // The node ignores this frame. It makes the buffers as large as the most settings do.
    connection.send(UNKNOWN_FRAME, 0, 0, new byte[6 * MOST_SETTINGS]);
    open.add(connection);
    Map<String, String> headers = new HashMap<>();
    for (int i = 0; i < 120; i++) {
      headers.put(Integer.toString(i, Character.MAX_RADIX), "");
    }
    connection.request("GET", "/health/live", headers, RawHttp2.END_HEADERS | RawHttp2.END_STREAM);
    connection.next(Http2FrameTypes.HEADERS);
    return connection;
  }

  @Override
  public void close() throws IOException {
    for (RawHttp2 connection : open) {
      connection.close();
    }
  }
}
