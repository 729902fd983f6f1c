package dev.parley.node.http.gzip;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;

/** Compresses responses for clients that accept gzip. */
public final class Gzip {

  /** The header of RFC 1952: DEFLATE, without a name or a time, from an unknown system. */
  private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};

  private Gzip() {}

  /** Whether {@code Accept-Encoding} allows gzip, by name or by {@code *}. */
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

  /** Whether a weight such as {@code q=0.000} excludes the encoding. */
  private static boolean isZero(String weight) {
    return weight.replace(" ", "").matches("q=0(\\.0*)?");
  }

  /** For files, which are compressed once. */
  public static Buffer compress(byte[] content) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream(content.length / 3);
    try (GZIPOutputStream gzip = new GZIPOutputStream(compressed, 4_096)) {
      gzip.write(content);
    } catch (IOException impossibleInMemory) {
      throw new UncheckedIOException(impossibleInMemory);
    }
    return Buffer.buffer(compressed.toByteArray());
  }

  /** For single responses: half a MiB takes an event loop a few milliseconds. */
  public static Buffer compressQuickly(byte[] content) {
    ByteBuffer deflated = QuickDeflate.compress(content);
    CRC32 checksum = new CRC32();
    checksum.update(content);
    return Buffer.buffer(HEADER.length + deflated.limit() + 2 * Integer.BYTES)
        .appendBytes(HEADER)
        .appendBytes(deflated.array(), 0, deflated.limit())
        .appendIntLE((int) checksum.getValue())
        .appendIntLE(content.length);
  }
}
