package dev.parley.node.interop;

import static dev.parley.node.interop.InteropNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.interop.JsStack;
import dev.parley.node.interop.JsNode.Session;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A node and a foreigner compare what they hold: each asks, each answers.
@Order(2)
@Tag("release")
class ForeignSyncIT {

  private static final long HOUR = 3_600_000;

  /// A request for the cutoff of messages.
  private static final String CUTOFF = "a1664375746f6666a166646f6d61696e00";

  /// A request for digests of messages, up to the array of its ranges.
  private static final String DIGESTS = "a16744696765737473a266646f6d61696e006672616e676573";

  private static final String EVERYTHING = "82404180";

  /// A Hello and a Push of one identity, as a node sent them. These bytes must never change.
  private static final String HELLO =
      "a16548656c6c6fa2656e6f6e636550abe888c7d6cf5aae8f8a13a86da90211666375746f66661b000001"
          + "a21526e400";

  private static final String PUSH =
      "a16450757368a266646f6d61696e02677265636f7264738158b9a764626c6f62427b7d66617574686f72"
          + "541a642f0e3c3af545e7acbd38b07251b3990914f16274731b0000019b76daa800666f726967696e5827"
          + "00250802122102f034259ae9fc293db736629d63388c463acdd091fce2468547e9333a4ed8d067627376"
          + "0163736967584127d80edf4950a884996964b992ea2e2debe61340e68d5f547a815c4a1d63f74d2deb75"
          + "1c78f6b76d49d8e9acf44ced647b0cafdbb675ca4f59e950372ae2b86b0063686c631b019b76daa80000"
          + "00";

  /// Enough that a node splits a range in which both sides have as many records.
  private static final int SHARED = 4_200;

  private final Users users = new Users();

  @TempDir private Path directory;

  private InteropNode node;

  @BeforeEach
  void start() {
    node = InteropNode.start(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void a_sync_started_by_a_js_peer_converges(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      fill(foreigner, 150, 60);
      foreigner.dial(node);

      Session session = foreigner.sync(node, Domain.MESSAGES);
      assertThat(session.missing()).isEqualTo(150);
      assertThat(session.fetched()).isEqualTo(150);
      assertThat(session.surplus()).isEqualTo(60);
      assertThat(session.pushed()).isEqualTo(60);
      assertThat(foreigner.records(Domain.MESSAGES, 210)).isEqualTo(node.records(Domain.MESSAGES));

      Session again = foreigner.sync(node, Domain.MESSAGES);
      assertThat(again.missing() + again.surplus()).isZero();
      assertThat(again.rounds()).isEqualTo(1);
      assertThat(again.bytes()).isLessThan(1_536);
    }
  }

  @Test
  void a_js_peer_finds_the_differences_among_thousands_of_records() {
    try (JsNode foreigner = JsNode.join(JsStack.JS3)) {
      shareAllBut(foreigner, 4);
      foreigner.dial(node);

      Session session = foreigner.sync(node, Domain.MESSAGES);
      assertThat(session.fetched()).isEqualTo(4);
      assertThat(session.pushed()).isEqualTo(4);
      // It sketches ranges of at most 100 records, so the digests of all other ranges were equal.
      assertThat(session.sketched()).isBetween(4, 8 * 100);
      assertThat(foreigner.records(Domain.MESSAGES, SHARED + 8))
          .isEqualTo(node.records(Domain.MESSAGES));
      assertThat(foreigner.sync(node, Domain.MESSAGES).rounds()).isEqualTo(1);
    }
  }

  @Test
  void a_node_finds_the_differences_among_thousands_of_records() {
    try (JsNode foreigner = JsNode.responder(JsStack.JS2)) {
      shareAllBut(foreigner, 4);
      foreigner.dial(node);

      eventually(
          () -> assertThat(foreigner.answered()).contains(new JsonObject().put("Digests", 1)));
      JsonObject first = foreigner.answered().getFirst();
      assertThat(first.fieldNames()).containsExactlyInAnyOrder("Digests", "Sketch", "Fetch");
      assertThat(first.getInteger("Digests")).isGreaterThan(1);
      // The node pushes only after several sessions in which the peer has not pulled.
      assertThat(foreigner.answered()).filteredOn(asked -> asked.containsKey("Push")).hasSize(1);
      assertThat(foreigner.records(Domain.MESSAGES, SHARED + 8))
          .isEqualTo(node.records(Domain.MESSAGES));
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void a_sync_started_by_the_node_converges(JsStack stack) {
    try (JsNode foreigner = JsNode.responder(stack)) {
      fill(foreigner, 40, 90);
      foreigner.dial(node);

      assertThat(foreigner.records(Domain.MESSAGES, 130)).hasSize(130);
      eventually(() ->
          assertThat(node.records(Domain.MESSAGES))
              .isEqualTo(foreigner.records(Domain.MESSAGES, 130)));
      eventually(() -> assertThat(node.lastSession()).isEqualTo("equal"));
    }
  }

  @Test
  void an_empty_node_scans_records_that_all_have_the_same_hlc() {
    int records = 1_100;
    long ts = System.currentTimeMillis() - HOUR;
    try (JsNode foreigner = JsNode.responder(JsStack.JS3)) {
      foreigner.hold(Domain.MESSAGES, messages("number ", records, _ -> ts));
      foreigner.dial(node);

      eventually(() -> assertThat(foreigner.answered()).isNotEmpty());
      // The foreigner cuts its answers after 500 records.
      assertThat(foreigner.answered().getFirst().getInteger("Scan")).isEqualTo(3);
      eventually(() -> assertThat(node.records(Domain.MESSAGES)).hasSize(records));
      assertThat(node.records(Domain.MESSAGES))
          .isEqualTo(foreigner.records(Domain.MESSAGES, records));
    }
  }

  /// An empty foreigner asks with Scan, and one that has a record with Fetch.
  @ParameterizedTest
  @CsvSource({"JS2, 0, 80", "JS3, 1, 0"})
  void a_large_result_of_the_node_is_split_into_several_answers(
      JsStack stack, int own, int scanned) {
    int records = 80;
    String text = "x".repeat(60_000);
    try (JsNode foreigner = JsNode.join(stack)) {
      fill(foreigner, 0, own);
      for (int i = 0; i < records; i++) {
        String numbered = text + i;
        node.hold(users.ann, HOUR + i, signed -> users.message(numbered, signed));
      }
      foreigner.dial(node);

      Session session = foreigner.sync(node, Domain.MESSAGES);
      assertThat(session.fetched()).isEqualTo(records);
      assertThat(session.scanned()).isEqualTo(scanned);
      assertThat(foreigner.records(Domain.MESSAGES, records + own))
          .isEqualTo(node.records(Domain.MESSAGES));
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void a_large_result_of_a_js_peer_is_split_into_several_answers(JsStack stack) {
    int records = 80;
    String text = "x".repeat(60_000);
    try (JsNode foreigner = JsNode.responder(stack)) {
      for (int i = 0; i < records; i++) {
        foreigner.write(users.ann, Domain.MESSAGES, users.message(text + i), HOUR + i);
      }
      foreigner.dial(node);

      eventually(() -> assertThat(node.records(Domain.MESSAGES)).hasSize(records));
      assertThat(node.records(Domain.MESSAGES))
          .isEqualTo(foreigner.records(Domain.MESSAGES, records));
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void records_of_every_kind_go_both_ways(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      foreigner.dial(node);
      for (Domain domain : Users.DOMAINS) {
        foreigner.write(users.ann, domain, users.fields(domain), HOUR);
        node.hold(users.bob, HOUR, signed -> users.content(domain, signed));

        foreigner.sync(node, domain);
        assertThat(foreigner.records(domain, 2)).hasSize(2).isEqualTo(node.records(domain));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void both_sides_keep_the_newer_of_two_identities(JsStack stack) {
    try (JsNode foreigner = JsNode.join(stack)) {
      foreigner.write(users.ann, Domain.IDENTITY, users.fields(Domain.IDENTITY), 2 * HOUR);
      node.hold(users.ann, HOUR, signed -> users.content(Domain.IDENTITY, signed));
      List<String> newer = node.records(Domain.IDENTITY);
      foreigner.dial(node);

      foreigner.sync(node, Domain.IDENTITY);
      assertThat(foreigner.records(Domain.IDENTITY, 1)).isEqualTo(newer);
      assertThat(node.records(Domain.IDENTITY)).isEqualTo(newer);
    }
  }

  @ParameterizedTest
  @EnumSource(JsStack.class)
  void a_malformed_request_gets_an_error_and_the_stream_stays_usable(JsStack stack) {
    List<byte[]> frames =
        Stream.of(
                CUTOFF,
                "",
                "ffffff",
                // The length of the map in a form that is not the shortest.
                "b801" + CUTOFF.substring(2),
                CUTOFF + "00",
                // Digests before a Hello.
                DIGESTS + "81" + EVERYTHING,
                // The cutoff of a domain that there is not.
                "a1664375746f6666a166646f6d61696e17",
                // A request that there is not.
                "a1664e6f626f6479a0",
                CUTOFF)
            .map(HexFormat.of()::parseHex)
            .toList();
    try (JsNode foreigner = JsNode.join(stack)) {
      foreigner.dial(node);

      assertThat(foreigner.exchange(node, frames))
          .containsExactly(
              "Cutoff",
              "malformed",
              "malformed",
              "malformed",
              "malformed",
              "order",
              "unknown_domain",
              "malformed",
              "Cutoff");
    }
  }

  @Test
  void requests_about_ranges_need_a_hello_first() {
    String domainAndRanges = "66646f6d61696e006672616e67657381" + EVERYTHING;
    String[] requests = {
      DIGESTS + "81" + EVERYTHING,
      "a166536b65746368a4" + domainAndRanges + "6466726f6d0065636f756e7410",
      "a1654665746368a3" + domainAndRanges + "6573686f7274480102030405060708",
      "a1645363616ea266646f6d61696e006572616e6765" + EVERYTHING
    };
    try (JsNode foreigner = JsNode.join(JsStack.JS3)) {
      foreigner.dial(node);

      assertThat(exchange(foreigner, requests)).containsExactly("order", "order", "order", "order");
      assertThat(exchange(foreigner, HELLO, requests[0], requests[1], requests[2], requests[3]))
          .containsExactly("Hello", "Digests", "Sketch", "Fetch", "Scan");
    }
  }

  @Test
  void ranges_that_break_the_rules_get_an_error() {
    try (JsNode foreigner = JsNode.join(JsStack.JS3)) {
      foreigner.dial(node);

      List<String> answers =
          exchange(
              foreigner,
              HELLO,
              // An empty range, one that ends above all positions, and no range.
              DIGESTS + "81" + "8241014101",
              DIGESTS + "81" + "824041ff",
              DIGESTS + "80",
              // From is above to, two ranges overlap, and a bound has 41 bytes.
              DIGESTS + "81" + "8241024101",
              DIGESTS + "82" + EVERYTHING + EVERYTHING,
              DIGESTS + "81" + "82405829" + "01".repeat(41),
              // 257 ranges.
              DIGESTS + "990101" + "824040".repeat(257));
      assertThat(answers)
          .containsExactly(
              "Hello",
              "Digests",
              "Digests",
              "Digests",
              "malformed",
              "malformed",
              "malformed",
              "malformed");
    }
  }

  @Test
  void hello_and_push_keep_their_wire_format() {
    try (JsNode foreigner = JsNode.join(JsStack.JS3)) {
      foreigner.dial(node);

      assertThat(exchange(foreigner, HELLO, PUSH)).containsExactly("Hello", "Push");
      assertThat(node.records(Domain.IDENTITY)).singleElement().matches(PUSH::endsWith);
      assertThat(exchange(foreigner, PUSH)).containsExactly("Push");
    }
  }

  private List<String> exchange(JsNode foreigner, String... frames) {
    return foreigner.exchange(node, Stream.of(frames).map(HexFormat.of()::parseHex).toList());
  }

  /// Gives both sides the same thousands of messages, and each a few more among them.
  private void shareAllBut(JsNode foreigner, int few) {
    long now = System.currentTimeMillis();
    // A third has one hlc, a third is a millisecond apart, and a third is spread over ten days.
    long[] steps = {0, 1, 200_000};
    IntToLongFunction ts = i -> now - HOUR - i * steps[i % steps.length];
    List<SignedRecord> shared = messages("number ", SHARED, ts);
    node.hold(shared);
    node.hold(messages("of the node ", few, i -> ts.applyAsLong(1_000 * i + 500)));
    foreigner.hold(Domain.MESSAGES, shared);
    foreigner.hold(
        Domain.MESSAGES, messages("of the foreigner ", few, i -> ts.applyAsLong(1_000 * i)));
  }

  private List<SignedRecord> messages(String text, int count, IntToLongFunction ts) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            node.written(users.ann, ts.applyAsLong(i), signed -> users.message(text + i, signed)))
        .toList();
  }

  /// Messages of the last days, some on both sides, some on one.
  private void fill(JsNode foreigner, int here, int there) {
    for (int i = 0; i < here; i++) {
      String text = "of the node " + i;
      node.hold(users.ann, (i + 1) * HOUR, signed -> users.message(text, signed));
    }
    for (int i = 0; i < there; i++) {
      String text = "of the foreigner " + i;
      foreigner.write(users.ann, Domain.MESSAGES, users.message(text), (i + 1) * HOUR);
    }
  }
}
