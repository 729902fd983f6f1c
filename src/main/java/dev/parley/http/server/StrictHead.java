package dev.parley.http.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Iterator;

/**
 * Refuses requests that Vert.x would accept: versions other than HTTP/1.0 and 1.1, and HTTP/1.1
 * requests without exactly one Host header.
 */
final class StrictHead extends ChannelInboundHandlerAdapter {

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
