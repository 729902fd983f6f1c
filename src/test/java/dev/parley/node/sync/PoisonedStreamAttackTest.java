package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A peer that streams other records than it should is caught, and costs little until then.
@Tag("slow")
class PoisonedStreamAttackTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;
  private static final long YESTERDAY = NOW - MemoryReplica.DAY_MS;
  private static final int COUNT = 1_200;
  private static final int LOT_BYTES = 45_000;

  private final Random random = new Random(1);
  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica mallory = new MemoryReplica(NOW);
  private int asked;
  private int written;

  @BeforeEach
  void fill() {
    for (int i = 0; i < COUNT; i++) {
      mallory.add(message(YESTERDAY + i));
    }
  }

  @Test
  void records_out_of_order_end_the_session() {
    caught(answer -> {
      List<byte[]> records = new ArrayList<>(answer.records());
      Collections.swap(records, 3, 4);
      return new SyncResponse.Records(records, answer.more());
    });
    assertThat(ann.size(Domain.MESSAGES)).isZero();
  }

  @Test
  void the_same_answer_again_and_again_ends_the_session() {
    List<SyncResponse.Records> first = new ArrayList<>();
    caught(answer -> {
      first.add(answer);
      return first.getFirst();
    });
    assertThat(asked).isLessThanOrEqualTo(SyncContext.MAX_IN_FLIGHT);
  }

  @Test
  void an_empty_answer_that_promises_more_ends_the_session() {
    caught(_ -> new SyncResponse.Records(List.of(), true));
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void records_after_the_range_end_the_session() {
    byte[] later = RecordCodec.encode(message(NOW));
    caught(answer -> {
      List<byte[]> records = new ArrayList<>(answer.records());
      records.add(later);
      return new SyncResponse.Records(records, false);
    });
  }

  @Test
  void records_from_before_the_agreed_cutoff_end_the_session() {
    ann.cutoffMs = YESTERDAY - 1;
    byte[] aged = RecordCodec.encode(message(YESTERDAY - 2));
    caught(answer -> {
      List<byte[]> records = new ArrayList<>(answer.records());
      records.addFirst(aged);
      return new SyncResponse.Records(records, answer.more());
    });
  }

  @Test
  void an_answer_above_the_batch_limit_ends_the_session() {
    byte[] record = RecordCodec.encode(message(YESTERDAY));
    List<byte[]> flood = Collections.nCopies((6 << 20) / record.length, record);
    caught(_ -> new SyncResponse.Records(flood, true));
    assertThat(asked).isEqualTo(1);
  }

  @Test
  void invalid_records_end_the_session() {
    caught(answer -> {
      List<byte[]> records = new ArrayList<>(answer.records());
      records.replaceAll(PoisonedStreamAttackTest::spoiled);
      return new SyncResponse.Records(records, answer.more());
    });
    assertThat(asked).isLessThanOrEqualTo(2);
  }

  @Test
  void an_endless_stream_is_stopped_at_its_expected_end() {
    Future<SyncReport> session =
        session(_ -> {
          List<byte[]> records = new ArrayList<>();
          for (int i = 0; i < 5_000; i++) {
            records.add(RecordCodec.encode(message(YESTERDAY + written)));
          }
          return new SyncResponse.Records(records, true);
        });
    assertThat(session.succeeded()).as("%s", session.cause()).isTrue();
    assertThat(asked).isLessThan(20);
  }

  /// One byte of the text is another one: the id does not belong to it any more.
  private static byte[] spoiled(byte[] record) {
    byte[] spoiled = record.clone();
    String text = new String(record, java.nio.charset.StandardCharsets.ISO_8859_1);
    spoiled[text.indexOf("message ")] = 'M';
    return spoiled;
  }

  private void caught(UnaryOperator<SyncResponse.Records> lie) {
    Future<SyncReport> session = session(lie);
    assertThat(session.failed()).isTrue();
    assertThat(session.cause()).isInstanceOf(MalformedException.class);
  }

  private Future<SyncReport> session(UnaryOperator<SyncResponse.Records> lie) {
    SyncServer honest = TestSessions.server(mallory, random, LOT_BYTES);
    SyncChannel channel =
        TestSessions.altered(
            new CountedChannel(honest),
            (request, answer) -> {
              if (!(request instanceof SyncRequest.Scan)) {
                return answer;
              }
              asked++;
              return lie.apply((SyncResponse.Records) answer);
            });
    return TestSessions.asker(ann, channel, random).run();
  }

  private Message message(long ts) {
    return RangeSyncTest.message(written++, ts);
  }
}
