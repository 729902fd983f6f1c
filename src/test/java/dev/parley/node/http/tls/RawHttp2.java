package dev.parley.node.http.tls;

import dev.parley.node.http.HttpTestNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLSocket;

/// An HTTP/2 client that sends any frame, and acknowledges nothing.
final class RawHttp2 implements AutoCloseable {

  static final int END_STREAM = 1;
  static final int END_HEADERS = 4;
  private static final int PRIORITY = 0x20;

  /// @param status 0 unless the frame is the head of a response
  record Frame(int type, int stream, byte[] payload, int status) {

    /// The reason of a RST_STREAM or a GOAWAY.
    Http2Error error() {
      int offset = type == Http2FrameTypes.GO_AWAY ? 4 : 0;
      return Http2Error.valueOf(ByteBuffer.wrap(payload).getInt(offset));
    }
  }

  private final SSLSocket socket;
  private final DataInputStream input;
  private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
  private int stream = -1;

  RawHttp2(HttpTestNode node) throws IOException {
    this(node, "127.0.0.1", 65_535);
  }

  /// @param window how much of each response the node may send
  RawHttp2(HttpTestNode node, String from, int window) throws IOException {
    this(
        TestTls.plain(node, from),
        ByteBuffer.allocate(6).putShort((short) 4).putInt(window).array());
  }

  RawHttp2(Socket plain, byte[] settings) throws IOException {
    socket = TestTls.secure(plain, "TLSv1.3", "h2");
    input = new DataInputStream(socket.getInputStream());
    socket
        .getOutputStream()
        .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    send(Http2FrameTypes.SETTINGS, 0, 0, settings);
  }

  int get(String path) {
    return request("GET", path, Map.of(), END_HEADERS | END_STREAM);
  }

  /// Opens a stream, and returns its number.
  int request(String method, String path, Map<String, String> others, int flags) {
    Http2Headers headers = new DefaultHttp2Headers(false);
    headers.method(method).path(path).scheme("https").authority("127.0.0.1");
    others.forEach((name, value) -> headers.add(name.toLowerCase(Locale.ROOT), value));
    stream += 2;
    ByteBuf block = Unpooled.buffer();
    try {
      encoder.encodeHeaders(stream, headers, block);
    } catch (Http2Exception e) {
      throw new AssertionError(e);
    }
    send(Http2FrameTypes.HEADERS, flags, stream, ByteBufUtil.getBytes(block));
    return stream;
  }

  void reset(int id) {
    byte[] cancel = ByteBuffer.allocate(4).putInt((int) Http2Error.CANCEL.code()).array();
    send(Http2FrameTypes.RST_STREAM, 0, id, cancel);
  }

  /// Sends a frame; false if the node has closed the connection.
  boolean send(int type, int flags, int id, byte[] payload) {
    ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(id).put(payload);
    try {
      socket.getOutputStream().write(frame.array());
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  /// The next frame of a type; null if the node closes the connection first.
  Frame next(int type) {
    try {
      while (true) {
        Frame frame = read();
        if (frame.type == type) {
          return frame;
        }
      }
    } catch (SocketTimeoutException | Http2Exception e) {
      throw new AssertionError(e);
    } catch (IOException closed) {
      return null;
    }
  }

  /// The status of the next response.
  int status() {
    return next(Http2FrameTypes.HEADERS).status;
  }

  /// Reads until the node closes the connection. Fails if it does not.
  void awaitClose() {
    next(-1);
  }

  private Frame read() throws IOException, Http2Exception {
    int lengthAndType = input.readInt();
    int flags = input.readByte();
    int id = input.readInt();
    byte[] payload = new byte[lengthAndType >>> 8];
    input.readFully(payload);
    int type = lengthAndType & 0xff;
    if (type != Http2FrameTypes.HEADERS) {
      return new Frame(type, id, payload, 0);
    }
    ByteBuf block = Unpooled.wrappedBuffer(payload).skipBytes((flags & PRIORITY) == 0 ? 0 : 5);
    return new Frame(
        type, id, payload, Integer.parseInt(decoder.decodeHeaders(id, block).status().toString()));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
