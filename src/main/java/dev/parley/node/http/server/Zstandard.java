package dev.parley.node.http.server;

import com.github.luben.zstd.Zstd;
import org.slf4j.LoggerFactory;

/// Compresses with zstd, if the optional library zstd-jni is present. The first use of this class
/// loads the native library, which blocks.
final class Zstandard {

  /// The fastest level that still applies Huffman coding, which hex and base64 need.
  private static final int LEVEL = 1;

  private static final boolean IS_AVAILABLE = load();

  private Zstandard() {}

  static boolean isAvailable() {
    return IS_AVAILABLE;
  }

  static byte[] compress(byte[] content) {
    return Zstd.compress(content, LEVEL);
  }

  private static boolean load() {
    try {
      compress(new byte[1]);
      return true;
    } catch (RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(Zstandard.class)
          .info(
              "responses use gzip, which is slower than zstd: cannot load zstd-jni: {}",
              e.toString());
      return false;
    }
  }
}
