package dev.parley.node.http.server;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Compresses responses for clients that accept gzip.
public final class Gzip {

  private Gzip() {}

  /// Whether `Accept-Encoding` allows gzip, by name or by `*`.
  public static boolean isAccepted(HttpServerRequest request) {
    String accepted = request.getHeader(HttpHeaders.ACCEPT_ENCODING);
    if (accepted == null) {
      return false;
    }
    boolean anything = false;
    for (String choice : accepted.toLowerCase(Locale.ROOT).split(",", 32)) {
      int semicolon = choice.indexOf(';');
      String name = (semicolon < 0 ? choice : choice.substring(0, semicolon)).trim();
      boolean wanted = semicolon < 0 || !isZero(choice.substring(semicolon + 1));
      if (name.equals("gzip")) {
        return wanted;
      }
      anything |= wanted && name.equals("*");
    }
    return anything;
  }

  /// Whether a weight such as `q=0.000` excludes the encoding.
  private static boolean isZero(String weight) {
    return weight.replace(" ", "").matches("q=0(\\.0*)?");
  }

  /// Compresses at the default level, for static files that are compressed once.
  public static Buffer compress(byte[] content) {
    return compress(content, Deflater.DEFAULT_COMPRESSION);
  }

  /// Compresses at a fast level, for dynamic responses on an event loop.
  public static Buffer compressQuickly(byte[] content) {
    return compress(content, Deflater.BEST_SPEED);
  }

  private static Buffer compress(byte[] content, int level) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream(content.length / 3);
    try (OutputStream gzip = new LeveledStream(compressed, level)) {
      gzip.write(content);
    } catch (IOException impossibleInMemory) {
      throw new UncheckedIOException(impossibleInMemory);
    }
    return Buffer.buffer(compressed.toByteArray());
  }

  /// A gzip stream with a chosen compression level, which the JDK exposes only to subclasses.
  private static final class LeveledStream extends GZIPOutputStream {

    LeveledStream(OutputStream out, int level) throws IOException {
      super(out, 4_096);
      def.setLevel(level);
    }
  }
}
