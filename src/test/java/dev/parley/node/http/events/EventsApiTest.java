package dev.parley.node.http.events;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.events.EventPage.Resync;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.http.ApiDescription;
import dev.parley.node.http.FakeFeed;
import dev.parley.node.http.FakeNetwork;
import dev.parley.node.http.FaultyStore;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.RawConnection;
import dev.parley.node.http.TestStream;
import dev.parley.node.http.TestStream.Block;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Event streams, whatever happens to the feed and to the client.
@Tag("slow")
class EventsApiTest {

  /// Short, so that the node looks after its streams often.
  private static final Duration HEARTBEAT = Duration.ofMillis(300);

  private static final HttpOptions OPTIONS =
      OptionsEditor.with(
          OptionsEditor.with(HttpTestNode.options(), "corsOrigins", List.of("*"))
              .withLimits(
                  HttpLimits.defaults()
                      .withInFlight(2)
                      .withTimes(HEARTBEAT, Duration.ofSeconds(10))),
          "streams",
          OptionsEditor.with(
              EventStreamLimits.defaults(),
              "heartbeat",
              HEARTBEAT,
              "stall",
              Duration.ofSeconds(30)));

  private final RandomRecords random = new RandomRecords(1);
  private final HttpTestNode node = HttpTestNode.with(new FaultyStore(), OPTIONS);
  private final FakeFeed feed = node.feed();
  private final HttpTestUser alice = new HttpTestUser(node);

  @AfterEach
  void stop() {
    node.close();
  }

  private Message[] messages(int count) {
    return Stream.generate(random::message).limit(count).toArray(Message[]::new);
  }

  private static List<String> ids(Message... messages) {
    return Arrays.stream(messages).map(message -> message.key().toString()).toList();
  }

  private static List<String> ids(TestStream stream, int count) {
    return IntStream.range(0, count)
        .mapToObj(_ -> stream.next().data().getString("msg_id"))
        .toList();
  }

  /// Opens a stream and waits until it is live.
  private TestStream live() {
    TestStream stream = TestStream.open(alice, null);
    assertThat(stream.next().kind()).isEqualTo("ready");
    return stream;
  }

  @Test
  void a_new_stream_is_ready_at_once_and_gets_new_events() {
    feed.add(messages(3));
    try (TestStream stream = TestStream.open(alice, null)) {
      assertThat(stream.head())
          .startsWith("HTTP/1.1 200")
          .containsIgnoringCase("content-type: text/event-stream\n")
          .containsIgnoringCase("cache-control: no-store\n")
          .containsIgnoringCase("x-accel-buffering: no\n")
          .containsIgnoringCase("connection: close\n")
          .containsIgnoringCase("x-request-id: ");
      assertThat(stream.nextBlock().text()).isEqualTo("retry: 1000\n");
      assertThat(stream.nextBlock()).returns("node", Block::kind).returns(null, Block::id);
      Block ready = stream.next();
      assertThat(ready.kind()).isEqualTo("ready");
      assertThat(ready.id()).isNotNull();
      assertThat(ready.data()).isEqualTo(JsonObject.of("node", node.id.toString()));

      Message[] two = messages(2);
      feed.add(two);

      assertThat(ids(stream, 2)).isEqualTo(ids(two));
    }
  }

  private TestStream poll(String query) {
    return TestStream.open(node, TestStream.request(alice, "/events?" + query, Map.of()));
  }

  /// Reads the end of a poll, and returns its cursor.
  private static String endOf(TestStream poll) {
    Block end = poll.next();
    assertThat(end.kind()).isEqualTo("end");
    assertThat(end.data()).isEqualTo(JsonObject.of("reason", "poll"));
    return end.id();
  }

  @Test
  void a_poll_without_events_ends_after_its_time() {
    for (int seconds : new int[] {0, 1}) {
      try (TestStream poll = poll("poll=" + seconds)) {
        Block ready = poll.next();
        assertThat(ready.kind()).isEqualTo("ready");
        assertThat(endOf(poll)).isEqualTo(ready.id());
      }
    }
  }

  @Test
  void a_poll_ends_after_an_event() {
    try (TestStream poll = poll("poll=25")) {
      assertThat(poll.next().kind()).isEqualTo("ready");
      feed.add(messages(1));

      Block message = poll.next();
      assertThat(message.kind()).isEqualTo("message");
      assertThat(endOf(poll)).isEqualTo(message.id());
    }
  }

  @Test
  void polls_deliver_a_backlog_page_by_page_once_and_in_order() {
    String cursor;
    try (TestStream stream = TestStream.open(alice, null)) {
      cursor = stream.next().id();
    }
    Message[] missed = messages(35);
    feed.add(missed);

    List<String> received = new ArrayList<>();
    int polls = 0;
    for (; received.size() < missed.length; polls++) {
      try (TestStream poll = poll("poll=25&after=" + cursor)) {
        Block block = poll.next();
        for (; !block.kind().equals("end"); block = poll.next()) {
          if (block.kind().equals("message")) {
            received.add(block.data().getString("msg_id"));
          }
        }
        cursor = block.id();
      }
    }

    assertThat(received).isEqualTo(ids(missed));
    assertThat(polls).isGreaterThan(1);
  }

  @Test
  void a_poll_of_more_than_25_seconds_is_rejected() {
    try (TestStream poll = poll("poll=26")) {
      assertThat(poll.head()).startsWith("HTTP/1.1 400");
    }
  }

  @Test
  void a_client_that_comes_back_gets_all_that_it_missed_once_and_in_order() {
    String before;
    try (TestStream stream = TestStream.open(alice, null)) {
      before = stream.next().id();
    }
    Message[] missed = messages(35);
    feed.add(missed);

    try (TestStream stream = TestStream.open(alice, before)) {
      assertThat(ids(stream, 35)).isEqualTo(ids(missed));
      assertThat(stream.next().kind()).isEqualTo("ready");
      Message[] more = messages(1);
      feed.add(more);
      assertThat(ids(stream, 1)).isEqualTo(ids(more));
    }
  }

  @Test
  void the_state_of_the_node_comes_again_only_when_it_has_changed() {
    FakeNetwork network = node.network().says(withPeerEqualAt(FaultyStore.NEWEST_MS + 4_000, true));
    try (TestStream stream = TestStream.open(alice, null)) {
      JsonObject expected =
          JsonObject.of("version", "test", "catching_up", true, "message_days", 30, "file_days", 30)
              .put("largest_file", 0)
              .put("replicated", JsonArray.of(FaultyStore.NEWEST_MS - 6_000));
      // On a busy machine the first one lacks what the store has not answered in time.
      await().until(() -> nextState(stream).data().equals(expected));

      network.says(withPeerEqualAt(FaultyStore.NEWEST_MS + 20_000, true));
      assertThat(nextState(stream).data().getJsonArray("replicated"))
          .containsExactly(FaultyStore.NEWEST_MS);

      // Further comparisons of the same messages are no news.
      network.says(withPeerEqualAt(FaultyStore.NEWEST_MS + 30_000, true));
      int asked = network.statesAsked.get();
      await().until(() -> network.statesAsked.get() > asked);
      network.says(withPeerEqualAt(FaultyStore.NEWEST_MS + 30_000, false));
      assertThat(nextState(stream).data().getBoolean("catching_up")).isFalse();
    }
  }

  private static NetworkState withPeerEqualAt(long ms, boolean catchingUp) {
    return FakeNetwork.state(
        catchingUp, FakeNetwork.peer(FakeNetwork.id(1), true, List.of(), FakeNetwork.equalAt(ms)));
  }

  /// The next block, which should be a comment. A late state of the node is passed over.
  private static Block nextComment(TestStream stream) {
    Block block = stream.nextBlock();
    return "node".equals(block.kind()) ? nextComment(stream) : block;
  }

  private static Block nextState(TestStream stream) {
    return Stream.generate(stream::nextBlock)
        .filter(block -> "node".equals(block.kind()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_stream_that_the_feed_evicts_is_ended() {
    try (TestStream stream = live()) {
      feed.evicts();

      Block end = stream.next();
      assertThat(end.kind()).isEqualTo("end");
      assertThat(end.data().getString("reason")).isEqualTo("limit");
    }
  }

  @Test
  void every_kind_of_event_has_the_form_that_is_described() {
    ApiDescription api = new ApiDescription();
    JsonObject forms =
        api.components("responses")
            .getJsonObject("EventStream")
            .getJsonObject("content")
            .getJsonObject("text/event-stream")
            .getJsonObject("x-events");
    SignedRecord[] one =
        Stream.of(Domain.values())
            .filter(domain -> domain != Domain.FILES)
            .map(this::withPossibleTime)
            .toArray(SignedRecord[]::new);
    try (TestStream stream = live()) {
      feed.add(one);

      for (SignedRecord record : one) {
        Block told = stream.next();
        assertThat(told.kind()).isEqualTo(record.domain().kind());
        assertThat(api.validate(forms.getJsonObject(told.kind()), told.data()).getValid())
            .as(told.text())
            .isTrue();
      }
    }
  }

  /// A random record whose signed time fits into an hlc, as that of every stored record does.
  private SignedRecord withPossibleTime(Domain domain) {
    return Stream.generate(() -> random.of(domain))
        .filter(record -> record.signed().originTs() < 1L << 47)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void last_event_id_works_as_a_cursor_and_the_query_parameter_wins() {
    Message[] three = messages(3);
    feed.add(three);
    Map<String, String> first = Map.of("Last-Event-ID", "c1");

    try (TestStream stream = TestStream.open(node, TestStream.request(alice, "/events", first))) {
      assertThat(ids(stream, 2)).isEqualTo(ids(three[1], three[2]));
    }
    try (TestStream stream =
        TestStream.open(node, TestStream.request(alice, "/events?after=c2", first))) {
      assertThat(ids(stream, 1)).isEqualTo(ids(three[2]));
    }
  }

  @Test
  void an_invalid_request_is_refused_before_the_stream_begins() {
    assertThat(alice.get("/events?after=a%20b").field()).isEqualTo("after");
    assertThat(alice.get("/events?after=").field()).isEqualTo("after");
    assertThat(alice.get("/events?after=" + "a".repeat(257)).field()).isEqualTo("after");
    assertThat(alice.get("/events?limit=1").field()).isEqualTo("limit");
    Map<String, String> headers = alice.requestHeaders("GET", "/events", "", ++alice.ts);
    headers.put("Last-Event-ID", "ä");
    assertThat(alice.call("GET", "/events", null, headers).field()).isEqualTo("Last-Event-ID");
    assertThat(alice.call("GET", "/events", null, Map.of()).code()).isEqualTo("missing_header");
    headers = alice.requestHeaders("GET", "/elsewhere", "", ++alice.ts);
    assertThat(alice.call("GET", "/events", null, headers).code()).isEqualTo("bad_signature");
  }

  @Test
  void pages_of_other_origins_may_listen() {
    Map<String, String> page = Map.of("Origin", "https://a.example");
    try (TestStream stream = TestStream.open(node, TestStream.request(alice, "/events", page))) {
      assertThat(stream.head()).containsIgnoringCase("access-control-allow-origin: *\n");
    }
  }

  @Test
  void head_shows_the_headers_and_opens_no_stream() {
    Map<String, String> headers = alice.requestHeaders("HEAD", "/events", "", ++alice.ts);
    Reply reply = alice.call("HEAD", "/events", null, headers);

    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.header("content-type")).isEqualTo("text/event-stream");
    assertThat(feed.reads).hasValue(0);
  }

  @Test
  void a_quiet_stream_outlives_the_idle_timeout_and_keeps_its_cursor_fresh() {
    try (TestStream stream = live();
        TestStream busy = live()) {
      feed.add(messages(1));
      busy.next();
      stream.next();

      Block comment = nextComment(stream);
      for (int i = 0; i < 4; i++) {
        comment = nextComment(stream);
      }
      assertThat(comment.text()).isEqualTo(":\nid: c1\n");
      feed.add(messages(1));
      assertThat(stream.next().id()).isEqualTo("c2");
    }
  }

  @Test
  void streams_use_no_request_slots_and_no_request_memory() {
    List<TestStream> streams = List.of(live(), live(), live());
    try {
      assertThat(alice.send(new HttpTestUser(node).address(), "hi").status()).isEqualTo(202);
      await().until(() -> node.meters.get("parley.http.in.flight").gauge().value() == 0);
      await().until(() -> node.meters.get("parley.http.memory").gauge().value() == 0);
      assertThat(node.meters.get("parley.http.streams").gauge().value()).isEqualTo(3);
    } finally {
      streams.forEach(TestStream::close);
    }
    await().until(() -> node.meters.get("parley.http.streams").gauge().value() == 0);
    await().until(() -> feed.live() == 0);
  }

  @Test
  void what_a_client_sends_after_its_request_is_dropped() {
    String next = "POST /nowhere HTTP/1.1\r\nhost: localhost\r\ncontent-length: 1000000\r\n\r\n";
    try (TestStream stream = live()) {
      for (int i = 0; i < 100; i++) {
        stream.write(next);
      }
      Message[] one = messages(1);
      feed.add(one);

      assertThat(ids(stream, 1)).isEqualTo(ids(one));
    }
  }

  @Test
  void messages_that_a_cluster_loses_are_read_again() {
    try (TestStream stream = live()) {
      Message[] sent = messages(4);
      feed.loses(true).add(sent[0]).add(sent[1]).loses(false).add(sent[2]);
      assertThat(ids(stream, 3)).isEqualTo(ids(sent[0], sent[1], sent[2]));

      feed.loses(true).add(sent[3]);

      assertThat(ids(stream, 1)).isEqualTo(ids(sent[3]));
    }
  }

  @Test
  void after_a_restart_of_the_store_all_streams_resume() {
    try (TestStream one = live();
        TestStream two = live()) {
      Message[] sent = messages(25);
      feed.add(sent[0]).restart().add(Arrays.copyOfRange(sent, 1, 24));

      assertThat(ids(one, 24)).isEqualTo(ids(Arrays.copyOf(sent, 24)));
      assertThat(ids(two, 24)).isEqualTo(ids(Arrays.copyOf(sent, 24)));
      await().until(() -> feed.live() == 2);
      feed.add(sent[24]);
      assertThat(ids(one, 1)).isEqualTo(ids(sent[24]));
    }
  }

  @Test
  void a_new_stream_does_not_hide_a_restart_from_the_old_ones() {
    try (TestStream old = live()) {
      feed.restart();
      try (TestStream fresh = live()) {
        Message[] sent = messages(1);
        feed.add(sent);

        assertThat(ids(fresh, 1)).isEqualTo(ids(sent));
        assertThat(ids(old, 1)).isEqualTo(ids(sent));
      }
    }
  }

  @Test
  void a_client_whose_events_have_expired_is_told_to_reload_its_lists() {
    feed.add(messages(5)).forgets(Resync.EXPIRED);
    try (TestStream stream = TestStream.open(alice, "c1")) {
      Block resync = stream.next();
      assertThat(resync.kind()).isEqualTo("resync");
      assertThat(resync.data().getString("reason")).isEqualTo("expired");
      assertThat(stream.next().kind()).isEqualTo("ready");
    }
    assertThat(node.meters.get("parley.http.resyncs").tag("reason", "expired").counter().count())
        .isEqualTo(1);
  }

  @Test
  void a_store_that_fails_refuses_new_streams_and_delays_open_ones() {
    try (TestStream stream = live()) {
      feed.refuses(Refusal.OVERLOADED);
      Reply refused = alice.get("/events");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("retry-after")).isEqualTo("1");

      Message[] sent = messages(2);
      int before = feed.reads.get();
      feed.loses(true).add(sent[0]).loses(false).add(sent[1]);
      await().until(() -> feed.reads.get() > before + 2);
      feed.refuses(null);

      assertThat(ids(stream, 2)).isEqualTo(ids(sent));
    }
  }

  @Test
  void a_proxy_that_speaks_http_1_0_gets_the_bare_stream() {
    HttpTestNode stopping = HttpTestNode.with(new FaultyStore(), OPTIONS);
    FakeFeed other = stopping.feed();
    String request = TestStream.request(new HttpTestUser(stopping), "/events", Map.of());
    try (RawConnection proxy = new RawConnection(stopping.port())) {
      proxy.write(request.replace("HTTP/1.1", "HTTP/1.0"));
      await().until(() -> other.live() == 1);
      other.add(messages(1));
      await().until(() -> stopping.meters.get("parley.http.events").counter().count() == 1);
      stopping.close();

      assertThat(proxy.readAll())
          .startsWith("HTTP/1.")
          .doesNotContainIgnoringCase("transfer-encoding")
          .contains("\r\n\r\nretry: 1000\n\nevent: node\n", "}\n\nid: c0\nevent: ready\n")
          .contains("}\n\nid: c1\nevent: message\n")
          .contains("}\n\nid: c1\nevent: end\n")
          .endsWith("event: end\ndata: {\"reason\":\"stopping\"}\n\n");
    }
  }

  @Test
  void a_stream_that_waits_for_a_slow_store_stays_open() {
    try (TestStream stream = live()) {
      Message[] sent = messages(3);
      feed.holds(true).loses(true).add(sent[0]).loses(false).add(sent[1]);
      for (int i = 0; i < 3; i++) {
        assertThat(nextComment(stream).text()).isEqualTo(":\nid: c0\n");
      }
      feed.holds(false).add(sent[2]);

      assertThat(ids(stream, 3)).isEqualTo(ids(sent));
    }
  }

  @Test
  void a_stopping_node_notifies_its_streams_and_does_not_wait_for_them() {
    HttpTestNode stopping = HttpTestNode.with(new FaultyStore(), OPTIONS);
    stopping.feed();
    try (TestStream stream = TestStream.open(new HttpTestUser(stopping), null)) {
      String cursor = stream.next().id();
      stopping.close();

      Block end = stream.next();
      assertThat(end.text())
          .isEqualTo("id: " + cursor + "\nevent: end\ndata: {\"reason\":\"stopping\"}\n");
      assertThat(stream.readToEnd()).isEqualTo("0\r\n\r\n");
    }
  }
}
