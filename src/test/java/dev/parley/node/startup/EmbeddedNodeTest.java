package dev.parley.node.startup;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.OptionsEditor;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.CannotStartException;
import dev.parley.node.MessageWithCursor;
import dev.parley.node.MissedMessagesException;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.SignedRecord;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What a host application sees of its node: commits and metrics.
@ExtendWith(VertxExtension.class)
class EmbeddedNodeTest {

  @TempDir private Path directory;

  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final List<String> texts = new CopyOnWriteArrayList<>();
  private Vertx vertx;
  private Parley node;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    node = await(create("first", 0));
  }

  @AfterEach
  void stop() {
    await(node.close());
  }

  private Future<Parley> create(String name, int port) {
    JsonObject settings =
        JsonObject.of(
            "data",
            directory.resolve(name).toString(),
            "roles",
            JsonArray.of("store", "http"),
            "http",
            JsonObject.of("port", port));
    return Parley.create(vertx, ParleyOptions.fromJson(settings).withMeterRegistry(meters));
  }

  private void write(List<String> all) {
    RecordSigner alice = new RecordSigner(1, node.peerId());
    List<SignedRecord> messages =
        all.stream()
            .<SignedRecord>map(
                text -> alice.message(alice.address(), text, System.currentTimeMillis()))
            .toList();
    await(
        vertx
            .eventBus()
            .request(
                Addresses.of(node.peerId()).writer(),
                new Submission(messages, Submission.Source.LOCAL, false)));
  }

  private ReadStream<SignedMessage> collect(ReadStream<SignedMessage> stream) {
    return stream.handler(message -> texts.add(message.text()));
  }

  @Test
  void a_paused_stream_delivers_what_is_requested_and_misses_nothing() {
    write(List.of("before"));
    ReadStream<SignedMessage> stream = collect(node.committed().pause());
    AtomicInteger flowing = new AtomicInteger();
    node.committed().handler(_ -> flowing.incrementAndGet());
    List<String> severalPages =
        IntStream.range(0, 300).mapToObj(i -> i + "x".repeat(4_000)).toList();

    stream.fetch(2);
    write(severalPages);
    await().until(() -> flowing.get() == 300 && texts.size() >= 2);
    assertThat(texts).hasSize(2);

    stream.resume();
    await().until(() -> texts.equals(severalPages));
  }

  @Test
  void a_stream_continues_after_its_handler_has_thrown() {
    List<Throwable> reported = new CopyOnWriteArrayList<>();
    vertx.exceptionHandler(reported::add);
    node.committed().handler(message -> texts.add(message.text().substring(2)));

    write(List.of("x", "..two"));

    await().untilAsserted(() -> assertThat(texts).containsExactly("two"));
    assertThat(reported).hasSize(1);
  }

  @Test
  void a_closing_node_lets_its_stream_deliver_the_rest() {
    ReadStream<SignedMessage> stream = collect(node.committed().pause());
    write(List.of("last"));

    Future<Void> closed = node.close();
    await().until(() -> node.httpPort() < 0);
    stream.resume();
    await(closed);

    assertThat(texts).containsExactly("last");
    await(Future.<Void>future(ended -> stream.endHandler(ended::complete)));
    assertThatThrownBy(node::committed).isInstanceOf(IllegalStateException.class);
  }

  @Test
  @Tag("slow")
  void a_reader_that_stays_paused_learns_that_it_has_missed_messages() {
    Promise<Throwable> failure = Promise.promise();
    collect(node.committed().pause().exceptionHandler(failure::complete));
    write(List.of("unread"));

    await(node.close());

    assertThat(await(failure.future())).isInstanceOf(MissedMessagesException.class);
  }

  @Test
  void a_stream_whose_position_is_gone_fails_instead_of_skipping() {
    Addresses addresses = Addresses.of(node.peerId());
    Addresses replaced = OptionsEditor.with(addresses, "prefix", "replaced.");
    vertx.eventBus().consumer(replaced.newestArrival(), ask -> ask.reply("7-00000000"));
    Promise<Throwable> failure = Promise.promise();

    collect(CommittedStream.fromNow(vertx, replaced).exceptionHandler(failure::complete));

    assertThat(await(failure.future())).isInstanceOf(MissedMessagesException.class);
  }

  private List<MessageWithCursor> read(String after, int count) {
    List<MessageWithCursor> items = new CopyOnWriteArrayList<>();
    ReadStream<MessageWithCursor> stream = node.committed(after).pause().handler(items::add);
    stream.fetch(count);
    await().until(() -> items.size() == count);
    return items;
  }

  private static List<String> textsOf(List<MessageWithCursor> items) {
    return items.stream().map(item -> item.message().text()).toList();
  }

  private Throwable failureAfter(String cursor) {
    return failureOf(node.committed(cursor));
  }

  private static Throwable failureOf(ReadStream<MessageWithCursor> stream) {
    Promise<Throwable> failure = Promise.promise();
    stream.exceptionHandler(failure::complete).handler(_ -> {});
    return await(failure.future());
  }

  @Test
  void a_cursor_continues_after_its_message_when_the_node_has_restarted() {
    write(List.of("one", "two", "three"));
    List<MessageWithCursor> before = read(null, 2);
    assertThat(textsOf(before)).containsExactly("one", "two");

    await(node.close());
    node = await(create("first", 0));
    write(List.of("four"));

    assertThat(textsOf(read(before.getLast().cursor(), 2))).containsExactly("three", "four");
  }

  @Test
  @Tag("slow")
  void a_stream_from_the_start_of_the_log_crosses_pages() {
    List<String> all = IntStream.range(0, 2_100).mapToObj(Integer::toString).toList();
    for (int from = 0; from < all.size(); from += 100) {
      write(all.subList(from, from + 100));
    }

    assertThat(textsOf(read(null, all.size()))).isEqualTo(all);
  }

  @Test
  void the_cursor_of_a_replica_is_refused_although_it_names_the_same_record() {
    write(List.of("unseen at the replica", "at both"));
    MessageWithCursor ofFirst = read(null, 2).getLast();
    await(node.close());
    node = await(create("second", 0));
    write(List.of("only here"));
    List<SignedRecord> copy = List.of((SignedRecord) ofFirst.message());
    await(
        vertx
            .eventBus()
            .request(
                Addresses.of(node.peerId()).writer(),
                new Submission(copy, Submission.Source.REPLICA, false)));
    assertThat(textsOf(read(null, 2))).containsExactly("only here", "at both");

    assertThat(failureAfter(ofFirst.cursor()))
        .isInstanceOf(MissedMessagesException.class)
        .hasMessageContaining("committed(null)");
  }

  @Test
  @Tag("slow")
  void a_copy_of_the_directory_refuses_the_cursors_of_the_original() throws IOException {
    write(List.of("one"));
    String cursor = read(null, 1).getLast().cursor();
    await(node.close());
    Path original = directory.resolve("first");
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Path copy = directory.resolve("copy").resolve(original.relativize(file));
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }

    node = await(create("copy", 0));

    assertThat(failureAfter(cursor)).isInstanceOf(MissedMessagesException.class);
  }

  @Test
  void a_commit_does_not_fail_a_stream_before_its_handlers_are_set() {
    List<Throwable> unhandled = new CopyOnWriteArrayList<>();
    vertx.exceptionHandler(unhandled::add);
    ReadStream<MessageWithCursor> stream = node.committed("7-00000000");
    write(List.of("meanwhile"));
    read(null, 1);

    assertThat(failureOf(stream)).isInstanceOf(MissedMessagesException.class);
    assertThat(unhandled).isEmpty();
  }

  @Test
  void a_malformed_cursor_is_refused() {
    for (String cursor : List.of("", "-", "-1-00000000", "7", Long.MAX_VALUE + "-00000000")) {
      assertThat(failureAfter(cursor)).as(cursor).isInstanceOf(MissedMessagesException.class);
    }
  }

  @Test
  void a_resumable_stream_does_not_pass_a_message_whose_handler_has_thrown() {
    write(List.of("x", "..two"));
    Promise<Throwable> failure = Promise.promise();

    node.committed(null)
        .exceptionHandler(failure::complete)
        .handler(item -> {
          if (item.message().text().equals("x")) {
            throw new NoClassDefFoundError();
          }
          texts.add(item.message().text());
        });

    assertThat(await(failure.future())).isInstanceOf(NoClassDefFoundError.class);
    await(node.close());
    assertThat(texts).isEmpty();
  }

  @Test
  void a_resumable_stream_ends_without_a_failure_if_the_node_closes_first() {
    write(List.of("unread"));
    Promise<Void> ended = Promise.promise();
    node.committed(null).pause().exceptionHandler(ended::fail).endHandler(ended::complete);

    await(node.close());

    await(ended.future());
  }

  @Test
  void a_second_node_on_the_directory_is_pointed_to_the_verticle() {
    Vertx other = Vertx.vertx();
    try {
      for (Vertx host : List.of(vertx, other)) {
        JsonObject settings = JsonObject.of("data", directory.resolve("first").toString());
        assertThatThrownBy(() -> await(Parley.create(host, ParleyOptions.fromJson(settings))))
            .hasMessageContaining("another node in this JVM")
            .hasMessageContaining("ParleyVerticle");
      }
    } finally {
      await(other.close());
    }
    write(List.of("unharmed"));
    assertThat(textsOf(read(null, 1))).containsExactly("unharmed");
  }

  @Test
  void a_node_that_is_not_private_removes_and_invites_nobody() {
    assertThatThrownBy(() -> await(node.remove(SigningKey.random().address())))
        .hasMessageContaining("not private");
    assertThatThrownBy(() -> await(node.inviteNode())).hasMessageContaining("not private");
  }

  @Test
  void a_port_in_use_has_a_reason_code() {
    assertThat(
            await(
                create("second", node.httpPort())
                    .<Throwable>mapEmpty()
                    .otherwise(failure -> failure)))
        .isInstanceOfSatisfying(
            CannotStartException.class,
            error ->
                assertThat(error.reason()).isEqualTo(CannotStartException.Reason.PORT_UNAVAILABLE));
  }

  @Test
  @Tag("slow")
  void two_nodes_share_the_registry_of_the_host_until_they_close() {
    Parley second = await(create("second", 0));
    URI url = URI.create("http://127.0.0.1:" + node.httpPort());
    SigningKey key = SigningKey.random();

    await(
        ParleyClient.create(vertx, ClientOptions.of(url, key))
            .send(new Recipient.Peer(key.address()), Draft.text("hello"), WriteConcern.COMMITTED));

    await().until(() -> storedMessages(node) == 1);
    assertThat(storedMessages(second)).isZero();
    assertThat(meters.get("parley.http.responses").tag("status", "201").functionCounter().count())
        .isOne();
    assertThat(meters.get("parley.http.requests").functionTimers())
        .anyMatch(timer -> timer.count() > 0);
    await(second.close());
    await(node.close());
    assertThat(meters.getMeters()).isEmpty();
  }

  private double storedMessages(Parley of) {
    return meters
        .get("parley.store.records")
        .tags("domain", "message", "node", of.peerId().toString())
        .gauge()
        .value();
  }
}
