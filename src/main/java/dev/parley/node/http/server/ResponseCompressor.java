package dev.parley.node.http.server;

import dev.parley.base.TokenBucket;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Compresses the dynamic responses of one event loop. It prefers zstd, which takes a sixth of
/// gzip's time. Gzip gets a limited share of the loop, beyond which responses are uncompressed.
final class ResponseCompressor {

  /// The smallest response that is compressed; shorter ones fit into a few packets anyway.
  private static final int MIN_BYTES = 4_096;

  /// The time that gzip may take: a quarter of the event loop.
  private static final int GZIP_MICROS_PER_SECOND = 250_000;

  /// @param coding the value of `Content-Encoding`; null if the content is not compressed
  record Body(@Nullable String coding, byte[] content) {}

  private final Vertx vertx;
  private final LongSupplier nanoTime;
  private final TokenBucket gzipMicros;

  /// Whether zstd is available. A worker finds that out when a client first asks for it.
  private @Nullable Future<Boolean> zstd;

  ResponseCompressor(Vertx vertx, LongSupplier nanoTime) {
    this.vertx = vertx;
    this.nanoTime = nanoTime;
    gzipMicros =
        new TokenBucket(
            GZIP_MICROS_PER_SECOND,
            GZIP_MICROS_PER_SECOND,
            TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong()));
  }

  static boolean isWorthCompressing(byte[] content) {
    return content.length > MIN_BYTES;
  }

  Body compress(byte[] content, AcceptEncoding accepted) {
    if (accepted.zstd() && isZstdLoaded()) {
      return new Body("zstd", Zstandard.compress(content));
    }
    long start = nanoTime.getAsLong();
    long startMs = TimeUnit.NANOSECONDS.toMillis(start);
    if (!accepted.gzip() || !gzipMicros.tryTake(startMs)) {
      return new Body(null, content);
    }
    byte[] compressed = Gzip.compressQuickly(content);
    long micros = TimeUnit.NANOSECONDS.toMicros(nanoTime.getAsLong() - start);
    // The limit keeps a pause of the whole process from counting as the work of gzip.
    gzipMicros.takeInAdvance((int) Math.min(micros, GZIP_MICROS_PER_SECOND), startMs);
    return new Body("gzip", compressed);
  }

  private boolean isZstdLoaded() {
    if (zstd == null) {
      zstd = vertx.executeBlocking(Zstandard::isAvailable, false);
    }
    return zstd.succeeded() && zstd.result();
  }
}
