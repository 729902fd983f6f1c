package dev.parley.node.http.server;

import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.vertx.core.http.HttpServerRequest;
import java.util.Iterator;
import java.util.Map;

/// Rejects requests that Vert.x would accept: versions other than HTTP/1.0 and 1.1, and HTTP/1.1
/// requests without exactly one Host header.
final class RequestHeadValidator extends ChannelInboundHandlerAdapter {

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest request) {
      if (!isKnown(request.protocolVersion())) {
        request.setProtocolVersion(HttpVersion.HTTP_1_1);
        refuse(request, "version");
      } else if (request.decoderResult().isSuccess()
          && request.protocolVersion().equals(HttpVersion.HTTP_1_1)
          && !hasOneHost(request)) {
        refuse(request, "host");
      }
    }
    context.fireChannelRead(message);
  }

  /// Throws for a head that the decoder of HTTP/1 would reject, but that of HTTP/2 accepts.
  static void checkHttp2(HttpServerRequest request) {
    String target = request.uri() == null ? "" : request.uri();
    if (target.length() > HttpLimits.URI_BYTES) {
      throw HttpError.because(ErrorCode.URI_TOO_LONG, "the request cannot be read");
    }
    for (int i = 0; i < target.length(); i++) {
      if (target.charAt(i) <= ' ') {
        throw HttpError.invalid("path", "must have no blanks and no control characters");
      }
    }
    int bytes = 0;
    for (Map.Entry<String, String> header : request.headers()) {
      bytes += header.getKey().length() + header.getValue().length();
    }
    if (bytes > HttpLimits.HEADER_BYTES) {
      throw HttpError.because(ErrorCode.HEADERS_TOO_LARGE, "the request cannot be read");
    }
  }

  private static void refuse(HttpRequest request, String part) {
    request.setDecoderResult(DecoderResult.failure(new IllegalArgumentException(part)));
  }

  private static boolean hasOneHost(HttpRequest request) {
    Iterator<? extends CharSequence> hosts =
        request.headers().valueCharSequenceIterator(HttpHeaderNames.HOST);
    if (!hosts.hasNext()) {
      return false;
    }
    hosts.next();
    return !hosts.hasNext();
  }

  private static boolean isKnown(HttpVersion version) {
    return version.equals(HttpVersion.HTTP_1_1) || version.equals(HttpVersion.HTTP_1_0);
  }
}
