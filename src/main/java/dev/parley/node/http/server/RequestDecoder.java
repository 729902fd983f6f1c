package dev.parley.node.http.server;

import dev.parley.base.netty.Channels;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import io.vertx.core.http.HttpConnection;

/// Decodes HTTP/1, and also limits the number of headers. The limit on their size is not enough: a
/// header of three bytes takes more than a hundred in memory.
public final class RequestDecoder extends HttpRequestDecoder {

  /// The maximum number of headers in a request, including trailers.
  private static final int MAX_HEADERS = 100;

  private int headers;

  private RequestDecoder(HttpDecoderConfig config) {
    super(config);
  }

  /// Replaces the decoder of Vert.x in a connection's pipeline. Call it when the connection opens.
  public static void install(HttpConnection connection, HttpDecoderConfig config) {
    Channels.of(connection)
        .pipeline()
        .replace(HttpRequestDecoder.class, "httpDecoder", new RequestDecoder(config));
  }

  @Override
  protected HttpMessage createMessage(String[] initialLine) throws Exception {
    headers = 0;
    return super.createMessage(initialLine);
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (++headers > MAX_HEADERS) {
      throw new TooLongHttpHeaderException("more than " + MAX_HEADERS + " headers");
    }
    return super.splitHeaderName(line, start, length);
  }
}
