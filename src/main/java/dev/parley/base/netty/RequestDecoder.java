package dev.parley.base.netty;

import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import io.vertx.core.http.Http1ServerConfig;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.http1.VertxHttpRequestDecoder;

/**
 * Decodes HTTP/1 as Vert.x does, and also limits the number of headers. The limit on their size is
 * not enough: a header of three bytes takes more than a hundred in memory.
 */
public final class RequestDecoder extends VertxHttpRequestDecoder {

  /** The maximum number of headers in a request, including trailers. */
  private static final int MAX_HEADERS = 100;

  private int headers;

  private RequestDecoder(Http1ServerConfig config) {
    super(config);
  }

  /** Installs this decoder in a connection's pipeline. Call it when the connection opens. */
  public static void install(HttpConnection connection, Http1ServerConfig config) {
    Channels.of(connection)
        .pipeline()
        .replace(HttpRequestDecoder.class, "httpDecoder", new RequestDecoder(config));
  }

  @Override
  protected HttpMessage createMessage(String[] initialLine) {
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
