package dev.parley.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.sync.Range;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RangeTest {

  private final Random random = new Random(1);

  @Test
  void the_parts_of_a_range_cover_it_without_gaps() {
    for (int i = 0; i < 1_000; i++) {
      BigInteger from = new BigInteger(318, random);
      Range range =
          new Range(from, from.add(new BigInteger(1 + i % 318, random)).add(BigInteger.TWO));
      List<Range> parts = range.split();
      assertThat(parts).hasSizeBetween(2, Range.PARTS).noneMatch(Range::isEmpty);
      BigInteger next = range.from();
      for (Range part : parts) {
        assertThat(part.from()).isEqualTo(next);
        next = part.to();
      }
      assertThat(next).isEqualTo(range.to());
    }
  }

  @Test
  void a_range_is_split_at_the_first_digit_that_differs() {
    assertThat(range(0x1e8, 0x212).split())
        .containsExactly(range(0x1e8, 0x200), range(0x200, 0x212));
    assertThat(range(0x1e8, 0x200).split())
        .containsExactly(range(0x1e8, 0x1f0), range(0x1f0, 0x200));
    assertThat(range(0x1e8, 0x200).block()).isEqualTo(range(0x100, 0x200));
    assertThat(range(7, 8).split()).containsExactly(range(7, 8));
  }

  @Test
  void a_bound_is_sent_without_trailing_zeros() {
    assertThat(Range.encodeBound(Range.ALL.from())).isEmpty();
    assertThat(Range.encodeBound(Range.ALL.to())).containsExactly(0x80);
    for (int zeros = 0; zeros < 319; zeros++) {
      BigInteger bound = new BigInteger(319 - zeros, random).shiftLeft(zeros);
      assertThat(Range.decodeBound(Range.encodeBound(bound))).isEqualTo(bound);
    }
  }

  @Test
  void times_that_no_record_can_have_give_an_empty_range_or_everything() {
    assertThat(Range.ofMs(Long.MAX_VALUE, Long.MAX_VALUE).isEmpty()).isTrue();
    assertThat(Range.ofMs(9, 5).isEmpty()).isTrue();
    assertThat(Range.ofMs(0, Long.MAX_VALUE)).isEqualTo(Range.ALL);
  }

  private static Range range(long from, long to) {
    return new Range(BigInteger.valueOf(from), BigInteger.valueOf(to));
  }
}
