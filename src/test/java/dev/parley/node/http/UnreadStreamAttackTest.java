package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.http.events.EventStreamLimits;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients open event streams and do not read them.
@Tag("slow")
class UnreadStreamAttackTest {

  private final RandomRecords random = new RandomRecords(1);
  private final Address peer = random.address();

  private static HttpTestNode node(Duration stall, long memory) {
    return HttpTestNode.with(
        new FaultyStore(),
        OptionsEditor.with(
            HttpTestNode.options()
                .withInstances(1)
                .withLimits(HttpLimits.defaults().withMemoryBytes(memory)),
            "streams",
            OptionsEditor.with(
                EventStreamLimits.defaults(),
                "heartbeat",
                Duration.ofMillis(500),
                "stall",
                stall)));
  }

  private Message[] messages(int count, int textBytes) {
    String text = "x".repeat(textBytes);
    return IntStream.range(0, count)
        .mapToObj(_ -> Message.dialog(peer, 0, text, Bytes.EMPTY, random.signed()))
        .toArray(Message[]::new);
  }

  private static void requireAll(TestStream stream, List<Message> sent) {
    for (Message message : sent) {
      assertThat(stream.next().data().getString("msg_id")).isEqualTo(message.key().toString());
    }
  }

  @Test
  void a_paused_reader_resumes_without_a_gap() {
    try (HttpTestNode node = node(Duration.ofSeconds(30), 64 << 20)) {
      FakeFeed feed = node.feed();
      List<Message> sent = new ArrayList<>();
      try (TestStream stream = TestStream.open(new HttpTestUser(node), null)) {
        assertThat(stream.next().kind()).isEqualTo("ready");
        for (int i = 0; i < 60; i++) {
          Message[] some = messages(50, 4_000);
          feed.add(some);
          sent.addAll(Arrays.asList(some));
        }

        requireAll(stream, sent);
      }
      assertThat(feed.reads).hasValueGreaterThan(200);
    }
  }

  @Test
  void clients_that_do_not_read_are_disconnected_and_others_are_served() {
    List<TestStream> unread = new ArrayList<>();
    try (HttpTestNode node = node(Duration.ofSeconds(1), 4 << 20)) {
      FakeFeed feed = node.feed();
      feed.add(messages(50, 60_000));
      for (int i = 0; i < 30; i++) {
        unread.add(TestStream.openWithSmallBuffer(new HttpTestUser(node), "c0"));
      }
      HttpTestUser alice = new HttpTestUser(node);
      try (TestStream read = TestStream.open(alice, "c40")) {
        IntStream.range(0, 10).forEach(_ -> read.next());
        assertThat(read.next().kind()).isEqualTo("ready");
        assertThat(alice.send(peer, "x".repeat(60_000)).status()).isEqualTo(202);
        await().until(() -> ended(node) == 30);
        Message[] more = messages(1, 10);
        feed.add(more);
        requireAll(read, List.of(more));
        await().until(() -> node.meters.get("parley.http.connections").gauge().value() <= 2);
        await().until(() -> node.meters.get("parley.http.memory").gauge().value() == 0);
      }
    } finally {
      unread.forEach(TestStream::close);
    }
  }

  private static double ended(HttpTestNode node) {
    return node.meters.get("parley.http.streams.ended").tag("reason", "slow").counter().count();
  }
}
