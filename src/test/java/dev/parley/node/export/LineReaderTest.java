package dev.parley.node.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {

  private static final String LONGEST = "x".repeat(LineReader.MAX_LINE_BYTES);

  /// A reader whose input arrives in pieces of this size, as from a pipe.
  private static LineReader reader(String text, int piece) {
    return new LineReader(
        new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)) {
          @Override
          public synchronized int read(byte[] into, int offset, int length) {
            return super.read(into, offset, Math.min(piece, length));
          }
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 4096, Integer.MAX_VALUE})
  void a_line_that_is_too_long_is_skipped(int piece) throws IOException {
    String text = "a\n" + LONGEST + "\n" + LONGEST + "x\n\n" + LONGEST.repeat(3) + "\nlast";
    LineReader lines = reader(text, piece);

    assertThat(lines.next()).asString().isEqualTo("a");
    assertThat(lines.next()).hasSize(LONGEST.length());
    assertThatThrownBy(lines::next).isInstanceOf(MalformedException.class);
    assertThat(lines.next()).isEmpty();
    assertThatThrownBy(lines::next).isInstanceOf(MalformedException.class);
    assertThat(lines.next()).asString().isEqualTo("last");
    assertThat(lines.next()).isNull();
    assertThat(lines.number()).isEqualTo(6);
  }

  @Test
  void an_endless_first_line_is_refused_at_once() {
    InputStream zeros =
        new InputStream() {
          @Override
          public int read() {
            return 0;
          }
        };
    assertThatThrownBy(() -> new ExportReader(zeros)).hasMessageContaining("header");
  }
}
