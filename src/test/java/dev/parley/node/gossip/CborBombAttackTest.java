package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Heap;
import dev.parley.base.MalformedException;
import dev.parley.protocol.RawCbor;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Messages that are small to send and would be large to read.
class CborBombAttackTest {

  /// What reading a message of [GossipCodec#MAX_BYTES] may allocate.
  private static final long MOST_ALLOCATED = 16L << 20;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"PutMessageBatch", "MembershipOpBatch", "PutMessage", "Query", "QueryResponse"})
  void a_declared_length_beyond_the_input_is_refused_at_once(String variant) {
    for (int major : new int[] {0x40, 0x60, 0x80, 0xa0}) {
      byte[] length = {(byte) (major | 26), 0x7f, -1, -1, -1};
      refused(new RawCbor(64).map(1).text(variant).raw(length).toArray());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PutMessageBatch", "PutMessage", "Query", "InboxFanout", "Unknown"})
  void deep_nesting_is_refused_before_the_stack_overflows(String variant) {
    byte[] nested = new byte[500_000];
    Arrays.fill(nested, (byte) 0x81);
    refused(new RawCbor(64).map(1).text(variant).raw(nested).toArray());
  }

  @ParameterizedTest
  @ValueSource(strings = {"PutMessageBatch", "MembershipOpBatch", "InboxFanout"})
  void an_array_of_a_million_empty_items_is_cheap_to_process(String variant) {
    int count = GossipCodec.MAX_BYTES - 64;
    byte[] nothings = new byte[count];
    Arrays.fill(nothings, (byte) 0xa0);
    byte[] bomb = new RawCbor(count + 64).map(1).text(variant).array(count).raw(nothings).toArray();
    assertThat(allocatedBy(() -> read(bomb))).isLessThan(MOST_ALLOCATED);
  }

  @Test
  void a_map_of_unknown_fields_is_cheap_to_process() {
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    int count = 300_000;
    for (int i = 0; i < count; i++) {
      fields.writeBytes(new byte[] {0x61, 'x', 0});
    }
    byte[] bomb =
        new RawCbor(64).map(1).text("PutMessage").map(count).raw(fields.toByteArray()).toArray();
    assertThat(allocatedBy(() -> refused(bomb))).isLessThan(MOST_ALLOCATED);
  }

  @ParameterizedTest
  @ValueSource(ints = {0xc2, 0x81, 0x9f, 0x5f, 0x7f})
  void a_chain_of_tags_arrays_or_chunks_in_an_unknown_field_is_refused_cheaply(int head) {
    byte[] chain = new byte[GossipCodec.MAX_BYTES - 64];
    Arrays.fill(chain, (byte) head);
    byte[] bomb = new RawCbor(64).map(1).text("Query").map(4).text("x").raw(chain).toArray();
    assertThat(allocatedBy(() -> refused(bomb))).isLessThan(64 << 10);
  }

  @Test
  void a_query_of_unknown_fields_is_cheap_to_process() {
    int count = 300_000;
    RawCbor out = new RawCbor(64).map(1).text("Query").map(count);
    for (int i = 0; i < count; i++) {
      out.text("x").uint(0);
    }
    byte[] bomb = out.toArray();
    assertThat(allocatedBy(() -> refused(bomb))).isLessThan(MOST_ALLOCATED);
  }

  @Test
  void a_node_keeps_working_after_receiving_bombs() {
    try (GossipAttack attack = new GossipAttack(directory)) {
      byte[] nested = new byte[500_000];
      Arrays.fill(nested, (byte) 0x81);
      attack.tell(new RawCbor(64).map(1).text("PutMessage").raw(nested).toArray());
      attack.tell(new byte[GossipCodec.MAX_BYTES - 1_000]);
      attack.tell(attack.message("hello"));
      assertThat(attack.state().rejected()).isEqualTo(2);
      assertThat(attack.heldByVictim()).isEqualTo(1);
      assertThat(attack.passedOn()).isEqualTo(1);
    }
  }

  private static void refused(byte[] bomb) {
    assertThatThrownBy(() -> GossipCodec.decode(bomb)).isInstanceOf(MalformedException.class);
  }

  private static void read(byte[] bomb) {
    try {
      assertThat(GossipCodec.decode(bomb)).isInstanceOf(GossipMessage.Ignored.class);
    } catch (MalformedException refused) {
      assertThat(refused).hasMessageContaining(" ");
    }
  }

  private static long allocatedBy(Runnable work) {
    work.run();
    return Heap.allocatedBy(work);
  }
}
