package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Heap;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncCodecTest;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Frames that are legal in length and would be large to read.
@Tag("slow")
class SyncBombAttackTest {

  /// What reading a frame of 16 MiB may allocate, the frame itself not counted.
  private static final long MOST_ALLOCATED = 2L * SyncCodec.MAX_FRAME;

  private static final byte EMPTY_BYTES = 0x40;
  private static final byte ARRAY_OF_ONE = (byte) 0x81;
  private static final byte EMPTY_MAP = (byte) 0xa0;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "Push, 2, records",
    "Sketch, 4, ranges",
    "Fetch, 3, ranges",
    "Digests, 2, ranges",
  })
  void a_request_with_millions_of_empty_items_is_refused_cheaply(
      String name, int entries, String field) {
    for (byte nothing : new byte[] {EMPTY_BYTES, ARRAY_OF_ONE, EMPTY_MAP, 0}) {
      byte[] bomb = array(request(name, entries), field, nothing);
      assertThat(allocatedBy(() -> refusedAsRequest(bomb))).isLessThan(MOST_ALLOCATED);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Fetch, 2, records",
    "Scan, 2, records",
    "Digests, 1, digests",
  })
  void an_answer_with_millions_of_empty_items_is_refused_cheaply(
      String name, int entries, String field) {
    for (byte nothing : new byte[] {EMPTY_BYTES, ARRAY_OF_ONE, EMPTY_MAP, 0}) {
      byte[] bomb = array(answer(name, entries), field, nothing);
      assertThat(allocatedBy(() -> refusedAsAnswer(bomb))).isLessThan(MOST_ALLOCATED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Digests", "Scan", "Sketch", "Error", "Push", "Nothing"})
  void deep_nesting_is_refused_before_the_stack_overflows(String name) {
    byte[] nested = new byte[SyncCodec.MAX_FRAME - 64];
    Arrays.fill(nested, ARRAY_OF_ONE);
    byte[] bomb = new RawCbor(SyncCodec.MAX_FRAME).map(1).text(name).raw(nested).toArray();
    refusedAsRequest(bomb);
    refusedAsAnswer(bomb);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Push", "Scan", "Fetch", "Hello", "Cutoff"})
  void a_declared_length_beyond_the_input_is_refused_at_once(String name) {
    for (int major : new int[] {0x40, 0x60, 0x80, 0xa0}) {
      byte[] length = {(byte) (major | 27), 0x7f, -1, -1, -1, -1, -1, -1, -1};
      byte[] bomb = new RawCbor(64).map(1).text(name).raw(length).toArray();
      assertThat(allocatedBy(() -> refusedAsRequest(bomb))).isLessThan(1 << 20);
      assertThat(allocatedBy(() -> refusedAsAnswer(bomb))).isLessThan(1 << 20);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0xc2, 0x5f, 0x7f, 0x9f})
  void a_chain_of_tags_or_chunks_is_refused_at_once(int head) {
    byte[] chain = new byte[1 << 20];
    Arrays.fill(chain, (byte) head);
    byte[] bomb = answer("Hello", 2).text("nonce").raw(chain).toArray();
    assertThat(allocatedBy(() -> refusedAsRequest(bomb))).isLessThan(64 << 10);
  }

  @Test
  void an_oversized_string_is_refused_before_it_is_copied() {
    byte[] bomb = answer("Hello", 2).text("nonce").bytes(new byte[1 << 20]).toArray();
    assertThat(allocatedBy(() -> refusedAsRequest(bomb))).isLessThan(64 << 10);
  }

  @Test
  void a_node_that_was_sent_bombs_answers_on_the_same_stream() {
    try (SyncAttack attack = new SyncAttack(directory, 1)) {
      Stream stream = open(attack);
      int[] answers = {0};
      FramedStream frames = new FramedStream(stream, Prefix.INT32, SyncCodec.MAX_FRAME);
      frames.handler(_ -> answers[0]++);
      // As much as this side sends at once.
      int length = SyncCodec.MAX_FRAME / 2;
      frames.write(Buffer.buffer(array(request("Push", 2), "records", EMPTY_BYTES, length)));
      frames.write(Buffer.buffer(SyncCodec.encode(new SyncRequest.Cutoff(Domain.FILES))));
      attack.network.run(SyncAttack.MINUTE);
      assertThat(answers[0]).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {SyncCodec.MAX_FRAME + 1, Integer.MAX_VALUE, -1})
  void an_oversized_frame_ends_the_stream_before_its_data_arrives(int length) {
    try (SyncAttack attack = new SyncAttack(directory, 1)) {
      Stream stream = open(attack);
      boolean[] closed = {false};
      stream.closeHandler(_ -> closed[0] = true);
      stream.write(Buffer.buffer().appendInt(length));
      attack.network.run(SyncAttack.SECOND);
      assertThat(closed[0]).isTrue();
    }
  }

  private static Stream open(SyncAttack attack) {
    Host stranger = attack.network.stranger();
    attack.network.connect(stranger, attack.victim.host());
    return attack
        .network
        .cluster()
        .await(stranger.open(attack.victim.host().peerId(), SyncProtocol.ID));
  }

  private static RawCbor request(String name, int entries) {
    return answer(name, entries).text("domain").uint(0);
  }

  private static RawCbor answer(String name, int entries) {
    return new RawCbor(SyncCodec.MAX_FRAME).map(1).text(name).map(entries);
  }

  /// As many of one byte as fit into a frame.
  private static byte[] array(RawCbor out, String field, byte nothing) {
    return array(out, field, nothing, SyncCodec.MAX_FRAME - 64);
  }

  private static byte[] array(RawCbor out, String field, byte nothing, int length) {
    byte[] nothings = new byte[length];
    Arrays.fill(nothings, nothing);
    return out.text(field).array(nothings.length).raw(nothings).toArray();
  }

  private static void refusedAsRequest(byte[] bomb) {
    assertThatThrownBy(() -> SyncCodec.decodeRequest(bomb)).isInstanceOf(MalformedException.class);
  }

  private static void refusedAsAnswer(byte[] bomb) {
    assertThatThrownBy(() -> SyncCodecTest.decodeAnswer(bomb))
        .isInstanceOf(MalformedException.class);
  }

  private static long allocatedBy(Runnable work) {
    work.run();
    return Heap.allocatedBy(work);
  }
}
