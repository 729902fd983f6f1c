package dev.parley.node.store.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

@org.junit.jupiter.api.Tag("slow")
class ArrivalIndexTest {

  private static final Hash KEY = Hash.of(new byte[Hash.LENGTH]);
  private static final int ALL = Integer.MAX_VALUE;

  private final ArrivalIndex index = new ArrivalIndex(new Random(1).nextLong());

  private void add(long number, long tag, long other) {
    index.add(new Arrival(number, Domain.MESSAGES, KEY, 0, tag, other));
  }

  private List<Long> find(long tag, long after, int limit) {
    List<Long> found = new ArrayList<>();
    index.find(tag, after, limit, found::add);
    return found;
  }

  @Test
  void arrivals_are_found_by_both_tags_newest_first() {
    add(1, 10, 20);
    add(2, 20, 30);
    add(3, 20, Tag.NONE);
    assertThat(find(20, 0, ALL)).containsExactly(3L, 2L, 1L);
    assertThat(find(20, 1, ALL)).containsExactly(3L, 2L);
    assertThat(find(20, 0, 1)).containsExactly(3L);
    assertThat(find(10, 0, ALL)).containsExactly(1L);
    assertThat(find(40, 0, ALL)).isEmpty();
  }

  /// The tags are few or many, so that some are in all parts of the ring and others in one.
  @Test
  void the_newest_million_is_found_and_nothing_older() {
    Random random = new Random(1);
    int count = ArrivalLog.KEPT + ArrivalLog.KEPT / 3;
    long[] tags = new long[count];
    long[] others = new long[count];
    for (int i = 0; i < count; i++) {
      tags[i] = 1 + (random.nextBoolean() ? random.nextInt(50) : random.nextInt(1_000_000));
      others[i] = random.nextInt(3) * (1 + random.nextInt(1_000));
      add(i, tags[i], others[i]);
    }
    for (long tag = 1; tag < 2_000_000; tag += tag < 60 ? 1 : 50_001) {
      List<Long> expected = new ArrayList<>();
      for (int i = count - 1; i >= count - ArrivalLog.KEPT; i--) {
        if (tags[i] == tag || others[i] == tag) {
          expected.add((long) i);
        }
      }
      assertThat(find(tag, -1, ALL).stream().distinct().toList())
          .as("tag %d", tag)
          .isEqualTo(expected);
    }
  }
}
