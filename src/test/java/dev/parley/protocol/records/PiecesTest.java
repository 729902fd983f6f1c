package dev.parley.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PiecesTest {

  @ParameterizedTest
  @CsvSource({
    "1, 1040, 1, 1040",
    "1025, 2064, 1, 2064",
    "261121, 262144, 1, 262144",
    "262128, 262144, 1, 262144",
    "262129, 263184, 2, 1040",
    "2147352576, 2147483648, 8192, 262144"
  })
  void a_length_gives_the_size_and_the_pieces(long plain, long size, int count, int last) {
    assertThat(Pieces.sizeFor(plain)).isEqualTo(size);
    assertThat(Pieces.count(size)).isEqualTo(count);
    assertThat(Pieces.length(size, count - 1)).isEqualTo(last);
    assertThatThrownBy(() -> Pieces.length(size, count))
        .isInstanceOf(IndexOutOfBoundsException.class);
  }
}
