package dev.parley.node.http.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Map;

/// Counts the memory of the request heads of one HTTP/2 connection in [OpenStreams]. They are
/// compressed, so a client needs only a few hundred bytes to fill 100 KiB.
final class Http2Heads extends Http2FrameListenerDecorator {

  /// The estimated object overhead of one header.
  private static final int HEADER_BYTES = 256;

  /// The memory multiplier for a path: Vert.x keeps both the raw path and its parts.
  private static final int PATH_COPIES = 3;

  private final Http2Connection connection;
  private final Http2Connection.PropertyKey key;
  private final Http2Limits owner;
  private final OpenStreams all;

  private record Head(Http2Headers headers, long headerBytes, long pathBytes) {}

  Http2Heads(Http2ConnectionHandler codec, Http2Limits owner, OpenStreams all) {
    super(codec.decoder().frameListener());
    this.connection = codec.connection();
    this.key = connection.newKey();
    this.owner = owner;
    this.all = all;
  }

  /// Netty's decoder calls this variant for all heads, also for those without a priority.
  @Override
  public void onHeadersRead(
      ChannelHandlerContext at,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean isExclusive,
      int padding,
      boolean isLast)
      throws Http2Exception {
    Http2Stream stream = connection.stream(id);
    if (stream.getProperty(key) == null) {
      keep(stream, headers);
    } else {
      // These are trailers, which the node never reads.
      headers.clear();
    }
    super.onHeadersRead(at, id, headers, dependency, weight, isExclusive, padding, isLast);
  }

  private void keep(Http2Stream stream, Http2Headers headers) throws Http2Exception {
    long headerBytes = 0;
    long pathBytes = 0;
    for (Map.Entry<CharSequence, CharSequence> header : headers) {
      long length = (long) header.getKey().length() + header.getValue().length();
      if (Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(header.getKey())) {
        pathBytes += PATH_COPIES * length;
      } else {
        // A header is in memory twice: as bytes, and as a string once it is read.
        headerBytes += HEADER_BYTES + 2 * length;
      }
    }
    if (owner.isClosing() || !all.keepHead(owner, headerBytes + pathBytes)) {
      throw Http2Exception.streamError(stream.id(), Http2Error.REFUSED_STREAM, "no memory is free");
    }
    stream.setProperty(key, new Head(headers, headerBytes, pathBytes));
  }

  /// Releases the memory accounted to a request's headers, after they were cleared.
  void cleared(int id) {
    Http2Stream stream = connection.stream(id);
    Head head = stream == null ? null : stream.getProperty(key);
    if (head != null) {
      stream.setProperty(key, new Head(head.headers, 0, head.pathBytes));
      all.releaseHead(owner, head.headerBytes);
    }
  }

  void closed(Http2Stream stream) {
    Head head = stream.removeProperty(key);
    if (head != null) {
      // Free the headers now, since a cancelled request may stay queued for seconds.
      head.headers.clear();
      all.releaseHead(owner, head.headerBytes + head.pathBytes);
    }
  }
}
