package dev.parley.node.http.events;

import dev.parley.base.netty.Buffers;
import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;

/// A chunk of HTTP that is encoded once, outside the heap, and written to many sockets. To copy and
/// encode it for each would cost about as much as the kernel's write.
final class SharedChunk {

  private static final byte[] LINE_END = {'\r', '\n'};

  private final Buffer text;
  private final ByteBuf framed;
  private final ByteBuf content;

  SharedChunk(Buffer text) {
    this.text = text;
    byte[] size = (Integer.toHexString(text.length()) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    framed = Buffers.pooledDirect(size.length + text.length() + LINE_END.length);
    framed.writeBytes(size).writeBytes(text.getBytes()).writeBytes(LINE_END);
    content = framed.slice(size.length, text.length());
  }

  /// The content, for responses that must go through Vert.x.
  Buffer text() {
    return text;
  }

  /// The bytes for a socket. Retain what is written.
  ///
  /// @param chunked false for HTTP/1.0, which has no chunks
  ByteBuf bytes(boolean chunked) {
    return chunked ? framed : content;
  }

  /// Frees the memory as soon as all writes have finished.
  void release() {
    framed.release();
  }
}
