package dev.parley.node.http.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// Compresses with gzip.
public final class Gzip {

  private Gzip() {}

  /// Compresses at the default level, for static files that are compressed once.
  public static byte[] compress(byte[] content) {
    return compress(content, Deflater.DEFAULT_COMPRESSION);
  }

  /// Compresses at a fast level, for dynamic responses on an event loop.
  public static byte[] compressQuickly(byte[] content) {
    return compress(content, Deflater.BEST_SPEED);
  }

  private static byte[] compress(byte[] content, int level) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream(content.length / 3);
    try (OutputStream gzip = new LeveledStream(compressed, level)) {
      gzip.write(content);
    } catch (IOException impossibleInMemory) {
      throw new UncheckedIOException(impossibleInMemory);
    }
    return compressed.toByteArray();
  }

  /// A gzip stream with a chosen compression level, which the JDK exposes only to subclasses.
  private static final class LeveledStream extends GZIPOutputStream {

    LeveledStream(OutputStream out, int level) throws IOException {
      super(out, 4_096);
      def.setLevel(level);
    }
  }
}
