package dev.parley.node.sync.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.Fuzz;
import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.DecoderFuzzTest;
import dev.parley.protocol.Limits;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
public class SyncCodecTest {

  private static final Bytes NONCE = Bytes.of(new byte[SyncRequest.Hello.NONCE_LENGTH]);
  private static final byte[] RECORD = {1, 2, 3};

  static List<SyncRequest<?>> requests() {
    return List.of(
        new SyncRequest.Push(Domain.MESSAGES, List.of(RECORD, new byte[0])),
        new SyncRequest.Hello(NONCE, 1_700_000_000_000L),
        new SyncRequest.Digests(Domain.MESSAGES, List.of(Range.ALL)),
        new SyncRequest.Sketch(Domain.MESSAGES, Range.ofMs(5, 90_000).split(), 64, 128),
        new SyncRequest.Fetch(Domain.MESSAGES, List.of(Range.ofMs(0, 0)), Bytes.of(new byte[24])),
        new SyncRequest.Scan(Domain.MESSAGES, Range.ALL.after(BigInteger.TEN)),
        new SyncRequest.Cutoff(Domain.FILES));
  }

  /// An answer to each of the requests, and an error.
  static List<Arguments> answers() {
    List<SyncResponse> answers =
        List.of(
            new SyncResponse.Push(3, 2, 1),
            new SyncResponse.Hello(NONCE, 5, 6),
            new SyncResponse.Digests(List.of(new RangeDigest(1L << 40, Bytes.of(new byte[8])))),
            new SyncResponse.Sketch(new byte[26]),
            new SyncResponse.Records(List.of(RECORD), true),
            new SyncResponse.Records(List.of(), false),
            new SyncResponse.Cutoff(1_700_000_000_000L),
            new SyncResponse.Error("malformed", "what was that?"));
    List<SyncRequest<?>> requests = requests();
    return IntStream.range(0, answers.size())
        .mapToObj(i -> Arguments.of(requests.get(i % requests.size()), answers.get(i)))
        .toList();
  }

  /// Decodes an answer as that to the request that it names.
  public static SyncResponse decodeAnswer(byte[] encoded) {
    String name = SyncCodec.requestName(encoded);
    SyncRequest<?> named =
        requests().stream()
            .filter(request -> request.getClass().getSimpleName().equals(name))
            .findFirst()
            .orElse(requests().getFirst());
    return SyncCodec.decodeAnswer(named, encoded);
  }

  @ParameterizedTest
  @MethodSource("requests")
  void a_request_arrives_as_it_was_sent(SyncRequest<?> request) {
    assertThat(SyncCodec.decodeRequest(SyncCodec.encode(request)))
        .usingRecursiveComparison()
        .isEqualTo(request);
  }

  @ParameterizedTest
  @MethodSource("answers")
  void an_answer_arrives_as_it_was_sent(SyncRequest<?> request, SyncResponse answer) {
    assertThat(SyncCodec.decodeAnswer(request, SyncCodec.encode(request, answer)))
        .usingRecursiveComparison()
        .isEqualTo(answer);
  }

  @Test
  void a_request_is_written_as_the_specification_says() {
    byte[] expected = new RawCbor(64).map(1).text("Cutoff").map(1).text("domain").uint(2).toArray();
    assertThat(SyncCodec.encode(new SyncRequest.Cutoff(Domain.IDENTITY))).isEqualTo(expected);
  }

  @Test
  void the_largest_push_is_written_as_the_specification_says() {
    List<byte[]> records = new ArrayList<>(Collections.nCopies(SyncCodec.MAX_RECORDS, RECORD));
    records.set(1, new byte[Limits.RECORD_BYTES]);
    RawCbor expected = new RawCbor(64).map(1).text("Push").map(2).text("domain").uint(0);
    expected.text("records").array(records.size());
    records.forEach(expected::bytes);
    assertThat(SyncCodec.encode(new SyncRequest.Push(Domain.MESSAGES, records)))
        .isEqualTo(expected.toArray());
  }

  @Test
  void other_names_fields_and_orders_are_refused() {
    List<byte[]> wrong =
        List.of(
            new RawCbor(64).map(1).text("Nothing").map(0).toArray(),
            new RawCbor(64).map(1).text("Cutoff").map(0).toArray(),
            new RawCbor(64).map(1).text("Cutoff").map(1).text("domain").uint(256).toArray(),
            new RawCbor(64).map(1).text("Cutoff").map(1).text("day").uint(1).toArray(),
            new RawCbor(64).map(2).text("Cutoff").map(0).text("Cutoff").map(0).toArray());
    for (byte[] encoded : wrong) {
      assertThatThrownBy(() -> SyncCodec.decodeRequest(encoded))
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void more_symbols_than_an_answer_holds_cannot_be_asked_for() {
    SyncRequest<?> greedy =
        new SyncRequest.Sketch(Domain.MESSAGES, List.of(Range.ALL), 0, Symbols.MAX + 1);
    byte[] encoded = SyncCodec.encode(greedy);
    assertThatThrownBy(() -> SyncCodec.decodeRequest(encoded))
        .isInstanceOf(MalformedException.class);
  }

  @Test
  void ranges_that_overlap_descend_or_are_too_many_are_refused() {
    Range early = Range.ofMs(0, 10);
    Range late = Range.ofMs(10, 20);
    List<List<Range>> wrong =
        List.of(
            List.of(late, early),
            List.of(early, early),
            List.of(new Range(late.to(), late.from())),
            Collections.nCopies(SyncCodec.MAX_RANGES + 1, Range.ofMs(0, 0)));
    for (List<Range> ranges : wrong) {
      byte[] encoded = SyncCodec.encode(new SyncRequest.Digests(Domain.READS, ranges));
      assertThatThrownBy(() -> SyncCodec.decodeRequest(encoded))
          .isInstanceOf(MalformedException.class);
    }
  }

  @Test
  void mutated_requests_are_read_or_refused() {
    search(requests().stream().map(SyncCodec::encode).toList(), SyncCodec::decodeRequest);
  }

  @Test
  void mutated_answers_are_read_or_refused() {
    List<byte[]> encoded =
        answers().stream()
            .map(Arguments::get)
            .map(pair -> SyncCodec.encode((SyncRequest<?>) pair[0], (SyncResponse) pair[1]))
            .toList();
    search(encoded, SyncCodecTest::decodeAnswer);
  }

  private static void search(List<byte[]> originals, Function<byte[], ?> decode) {
    Random random = new Random(Fuzz.SEED);
    List<byte[]> samples = new ArrayList<>(originals);
    Fuzz.repeat(
        100_000,
        () -> {
          byte[] one = samples.get(random.nextInt(samples.size()));
          byte[] other = samples.get(random.nextInt(samples.size()));
          try {
            assertThat(decode.apply(DecoderFuzzTest.mutate(one, other, random))).isNotNull();
          } catch (MalformedException | UnknownDomain refused) {
            assertThat(refused.getMessage()).isNotBlank();
          }
        });
  }
}
