package dev.parley.client.events;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Resync;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.ReceivedEvents;
import dev.parley.client.ScriptedNode;
import dev.parley.client.ScriptedNode.Stream;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The events of a client behind a proxy that buffers responses.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class PollingFallbackTest {

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();

  private Vertx vertx;
  private ScriptedNode node;
  private ReceivedEvents events;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    node = new ScriptedNode(vertx);
    node.holdHeaders();
  }

  private ClientOptions options() {
    return ClientOptions.of(List.of(node.url()), alice);
  }

  /// Starts a client, and returns its stream, of which nothing has been sent.
  private Stream listen(ClientOptions options) throws InterruptedException {
    events = new ReceivedEvents(ParleyClientImpl.create(vertx, options).events());
    return accept(null, null);
  }

  private Stream accept(String after, String poll) throws InterruptedException {
    Stream stream = node.accept();
    assertThat(stream).returns(after, Stream::after).returns(poll, Stream::poll);
    return stream;
  }

  private Stream tell(Stream stream, String cursor, String text) {
    return stream.message(cursor, node.message(bob, alice.address(), text));
  }

  @Test
  void held_headers_lead_to_polls_that_look_like_one_stream() throws Exception {
    listen(options());
    accept(null, "0").ready("1").endPoll("1");
    tell(accept("1", "25").ready("1"), "2", "one").endPoll("3");
    tell(accept("3", "25"), "4", "two").ready("4").endPoll("4");
    accept("4", "25").event("9", "resync", JsonObject.of("reason", "expired")).ready("9");

    events.next(Ready.class);
    assertThat(List.of(events.text(), events.text())).containsExactly("one", "two");
    events.next(Resync.class);
    events.next(Ready.class);
  }

  @Test
  void the_held_tail_of_a_backlog_is_polled_without_waiting() throws Exception {
    Stream stream = tell(listen(options()), "1", "one");
    tell(accept("1", "0"), "2", "two").endPoll("2");
    accept("2", "0").ready("2").endPoll("2");

    assertThat(List.of(events.text(), events.text())).containsExactly("one", "two");
    events.next(Ready.class);
    stream.awaitEnd();
  }

  @Test
  void a_reconnect_begins_with_a_poll() throws Exception {
    listen(options());
    accept(null, "0").ready("1").end();

    accept("1", "0");
  }

  @Test
  void a_poll_that_is_not_held_back_leads_back_to_a_stream() throws Exception {
    listen(options());
    accept(null, "0").ready("1").endPoll("1");
    Stream poll = accept("1", "25").ready("1");
    await(vertx.timer(4_000));
    poll.endPoll("1");
    tell(accept("1", null).ready("1"), "2", "streamed");

    events.next(Ready.class);
    assertThat(events.text()).isEqualTo("streamed");
  }

  @Test
  void a_long_poll_may_take_longer_than_a_request() throws Exception {
    listen(options().withTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(2))).raw(":\n\n");
    accept(null, "0").ready("1").endPoll("1");
    Stream poll = accept("1", "25");
    await(vertx.timer(3_000));
    tell(poll.ready("1"), "2", "late").endPoll("2");

    events.next(Ready.class);
    assertThat(events.text()).isEqualTo("late");
  }
}
