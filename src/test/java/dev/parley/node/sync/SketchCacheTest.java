package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.sync.sketch.Sketch;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.List;
import org.junit.jupiter.api.Test;

class SketchCacheTest {

  private static final List<Range> RANGES = List.of(Range.ALL);

  private final SketchCache sketches = new SketchCache();

  @Test
  void a_session_finds_its_own_last_sketch_of_the_same_ranges() {
    int session = sketches.newSession();
    Sketch sketch = new Sketch(new long[10]);
    sketches.put(session, Domain.READS, RANGES, sketch, 0);
    assertThat(sketches.get(session, Domain.READS, RANGES)).isSameAs(sketch);
    assertThat(sketches.get(session, Domain.MESSAGES, RANGES)).isNull();
    assertThat(sketches.get(session, Domain.READS, List.of(Range.ofMs(0, 1)))).isNull();
    assertThat(sketches.get(sketches.newSession(), Domain.READS, RANGES)).isNull();
  }

  @Test
  void many_large_sketches_take_no_more_memory_than_one() {
    for (int i = 0; i < 20; i++) {
      sketches.put(sketches.newSession(), Domain.READS, RANGES, new Sketch(new long[1_000_000]), 0);
      assertThat(sketches.elements()).isLessThanOrEqualTo(8_000_000);
    }
    assertThat(sketches.get(19, Domain.READS, RANGES)).isNotNull();
    assertThat(sketches.get(0, Domain.READS, RANGES)).isNull();
  }

  @Test
  void unused_sketches_are_dropped() {
    int session = sketches.newSession();
    sketches.put(session, Domain.READS, RANGES, new Sketch(new long[10]), 0);
    sketches.expire(60_000);
    assertThat(sketches.elements()).isPositive();
    sketches.expire(60_001);
    assertThat(sketches.elements()).isZero();
    assertThat(sketches.get(session, Domain.READS, RANGES)).isNull();
  }
}
