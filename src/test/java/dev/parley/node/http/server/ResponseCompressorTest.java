package dev.parley.node.http.server;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class ResponseCompressorTest {

  private static final byte[] CONTENT = "long ".repeat(1_000).getBytes(StandardCharsets.US_ASCII);
  private static final AcceptEncoding CHROMIUM = AcceptEncoding.parse("gzip, deflate, br, zstd");
  private static final AcceptEncoding GZIP = AcceptEncoding.parse("gzip");

  private long nanos;

  /// How far the clock advances with each reading.
  private long stepNanos;

  private ResponseCompressor compressor;

  @BeforeEach
  void create(Vertx vertx) {
    compressor = new ResponseCompressor(vertx, () -> nanos += stepNanos);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip, deflate, br, zstd | true  | true",
        "ZSTD;q=0.5              | false | true",
        "zstd;q=0, gzip          | true  | false",
        "*                       | true  | false",
        "xzstd, ;,;q             | false | false",
        "                        | false | false"
      })
  void zstd_is_accepted_only_by_name(String header, boolean gzip, boolean zstd) {
    assertThat(AcceptEncoding.parse(header)).isEqualTo(new AcceptEncoding(gzip, zstd));
  }

  @Test
  void zstd_is_preferred_once_it_is_loaded() {
    ResponseCompressor.Body body = untilZstd();

    assertThat(body.content()).hasSizeLessThan(100);
    assertThat(Zstd.decompress(body.content())).isEqualTo(CONTENT);
  }

  @Test
  void gzip_takes_a_quarter_of_the_time_and_the_other_responses_are_uncompressed() {
    stepNanos = TimeUnit.MILLISECONDS.toNanos(1);
    long compressed = 0;
    while (nanos < TimeUnit.SECONDS.toNanos(4)) {
      ResponseCompressor.Body body = compressor.compress(CONTENT, GZIP);
      if (body.coding() == null) {
        assertThat(body.content()).isSameAs(CONTENT);
      } else {
        compressed++;
      }
    }

    // Each takes a millisecond, and the initial burst is worth another second.
    assertThat(compressed).isBetween(1_200L, 1_300L);
  }

  @Test
  void zstd_is_unavailable_without_its_optional_library() throws Exception {
    URL[] classes = {Zstandard.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader withoutZstd =
        new URLClassLoader(classes, null) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("org.slf4j.") ? Class.forName(name) : super.findClass(name);
          }
        }) {
      Method isAvailable =
          withoutZstd.loadClass(Zstandard.class.getName()).getDeclaredMethod("isAvailable");
      isAvailable.setAccessible(true);

      assertThat(isAvailable.invoke(null)).isEqualTo(false);
    }
  }

  private ResponseCompressor.Body untilZstd() {
    return await()
        .until(() -> compressor.compress(CONTENT, CHROMIUM), body -> "zstd".equals(body.coding()));
  }
}
