package dev.parley.client.events;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.ReceivedEvents;
import dev.parley.client.Recipient;
import dev.parley.client.ScriptedNode;
import dev.parley.client.ScriptedNode.Stream;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.events.LiveEventRecords.ReadPositionImpl;
import dev.parley.client.events.LiveEventRecords.ReadyImpl;
import dev.parley.client.events.LiveEventRecords.ResyncImpl;
import dev.parley.client.http.JsonTrees;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Message;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The events of a client, whatever happens to nodes and connections.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class EventStreamTest {

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();

  private Vertx vertx;
  private ScriptedNode node;

  @BeforeEach
  void start(Vertx vertx) {
    this.vertx = vertx;
    node = new ScriptedNode(vertx);
  }

  private ParleyClientImpl client(URI... nodes) {
    return ParleyClientImpl.create(vertx, ClientOptions.of(List.of(nodes), alice));
  }

  private ReceivedEvents events(URI... nodes) {
    return new ReceivedEvents(client(nodes).events());
  }

  private void tell(Stream stream, String cursor, String text) {
    stream.message(cursor, node.message(bob, alice.address(), text));
  }

  @Test
  void a_message_event_has_its_cursor_and_reply_target() throws Exception {
    ReceivedEvents events = events(node.url());
    tell(node.accept().ready("1"), "2", "hi");

    assertThat(events.next()).isEqualTo(new ReadyImpl("1"));
    NewMessage message = events.next(NewMessage.class);
    assertThat(message.cursor()).isEqualTo("2");
    assertThat(message.chat()).isEqualTo(new Recipient.Peer(bob.address()));
    assertThat(message.message().text()).isEqualTo("hi");
  }

  @Test
  void an_event_of_an_unknown_kind_is_skipped() throws Exception {
    ReceivedEvents events = events(node.url());
    Stream stream = node.accept().ready("1");
    stream.event("2", "reaction", new JsonObject().put("emoji", "x"));
    stream.raw("id: 3\nevent: reaction\ndata: [1]\n\n");
    tell(stream, "4", "hi");

    events.next(Ready.class);
    assertThat(events.next(NewMessage.class).cursor()).isEqualTo("4");
  }

  @Test
  void a_lost_connection_is_restored_transparently() throws Exception {
    ReceivedEvents events = events(node.url());
    Stream first = node.accept().ready("1");
    tell(first, "2", "one");
    first.event("2", "end", new JsonObject().put("reason", "limit")).end();

    Stream second = node.accept();
    assertThat(second.after()).isEqualTo("2");
    tell(second, "3", "two");
    second.ready("3");
    tell(second, "4", "three");

    events.next(Ready.class);
    assertThat(List.of(events.text(), events.text(), events.text()))
        .containsExactly("one", "two", "three");
  }

  @Test
  void a_program_resumes_from_a_saved_cursor() throws Exception {
    ReceivedEvents events = new ReceivedEvents(client(node.url()).events("a.7_b-9"));
    Stream stream = node.accept();
    assertThat(stream.after()).isEqualTo("a.7_b-9");
    tell(stream, "8", "meanwhile");
    stream.ready("8");

    assertThat(events.text()).isEqualTo("meanwhile");
    events.next(Ready.class);
  }

  @Test
  void a_reader_that_asks_for_one_event_gets_one() throws Exception {
    ReadStream<LiveEvent> stream = client(node.url()).events().pause();
    ReceivedEvents events = new ReceivedEvents(stream);
    stream.fetch(1);
    Stream open = node.accept().ready("1");
    tell(open, "2", "one");
    tell(open, "3", "two");
    events.next(Ready.class);

    stream.fetch(1);
    assertThat(events.text()).isEqualTo("one");
    assertThat(events.isEmpty()).isTrue();
    stream.resume();
    assertThat(events.text()).isEqualTo("two");
  }

  @Test
  void a_stream_without_demand_connects_and_misses_nothing() throws Exception {
    ReadStream<LiveEvent> stream = client(node.url()).events().pause();
    ReceivedEvents events = new ReceivedEvents(stream);
    tell(node.accept().ready("1"), "2", "early");

    assertThat(events.isEmpty()).isTrue();
    stream.resume();
    events.next(Ready.class);
    assertThat(events.text()).isEqualTo("early");
  }

  @Test
  void a_paused_stream_ends_with_its_vertx() throws Exception {
    Vertx own = Vertx.vertx();
    ReadStream<LiveEvent> stream =
        ParleyClientImpl.create(own, ClientOptions.of(node.url(), alice)).events();
    ReceivedEvents events = new ReceivedEvents(stream);
    node.accept().ready("1");
    events.next(Ready.class);
    stream.pause();

    await(own.close());
    assertThat(events.next()).isEqualTo(ReceivedEvents.END);
  }

  @Test
  void another_node_takes_over_without_gap_and_repetition() throws Exception {
    ScriptedNode other = new ScriptedNode(vertx);
    ReceivedEvents events = events(node.url(), other.url());
    Stream stream = node.accept().ready("a1");
    events.next(Ready.class);
    other.accept().ready("b1").awaitEnd();
    Message known = node.message(bob, alice.address(), "known");
    stream.message("a2", known);
    assertThat(events.text()).isEqualTo("known");
    node.kill();

    Stream next = other.accept();
    assertThat(next.after()).isEqualTo("b1");
    next.message("b2", known);
    tell(next, "b3", "missed");
    next.ready("b3");
    assertThat(events.text()).isEqualTo("missed");
  }

  @Test
  void failover_to_a_node_that_was_offline_makes_the_program_reload_its_lists() throws Exception {
    ScriptedNode other = new ScriptedNode(vertx);
    other.refuse(503, "unavailable");
    ReceivedEvents events = events(node.url(), other.url());
    node.accept().ready("a1");
    events.next(Ready.class);
    other.recover();
    node.kill();

    Stream next = other.accept();
    assertThat(next.after()).isNull();
    next.ready("b1");
    assertThat(events.next()).isEqualTo(new ResyncImpl("b1", "another_node"));
    assertThat(events.next()).isEqualTo(new ReadyImpl("b1"));
  }

  @Test
  void the_node_that_made_a_cursor_is_found() throws Exception {
    ScriptedNode other = new ScriptedNode(vertx);
    ReceivedEvents events = new ReceivedEvents(client(node.url(), other.url()).events("b5"));
    node.accept().event("a1", "resync", new JsonObject().put("reason", "unknown_cursor"));

    Stream right = other.accept();
    assertThat(right.after()).isEqualTo("b5");
    right.ready("b6");
    assertThat(events.next()).isEqualTo(new ReadyImpl("b6"));
  }

  @Test
  void a_program_learns_that_no_node_answers_and_when_one_is_back() throws Exception {
    node.kill();
    ReceivedEvents events = events(node.url());
    assertThat(events.next(Interrupted.class).reason()).contains("connection refused");
    node.restart();
    node.accept().ready("1");
    events.next(Ready.class);
  }

  @Test
  void a_quiet_stream_renews_its_cursor() throws Exception {
    AtomicReference<Instant> time = new AtomicReference<>(Instant.now());
    ClientOptions options = ClientOptions.of(node.url(), alice).withClock(time::get);
    ReceivedEvents events = new ReceivedEvents(ParleyClientImpl.create(vertx, options).events());
    Stream stream = node.accept().ready("1");
    events.next(Ready.class);
    time.updateAndGet(now -> now.plusSeconds(301));
    stream.raw(":\nid: 3\n\n");
    assertThat(events.next()).isEqualTo(new CheckpointImpl("3"));

    stream.raw(":\nid: 4\n\nid: 5\ndata: not yet complete").end();
    assertThat(node.accept().after()).isEqualTo("4");
  }

  @Test
  void missing_events_are_reported_once() throws Exception {
    ReceivedEvents events = new ReceivedEvents(client(node.url()).events("old"));
    node.accept().event("9", "resync", new JsonObject().put("reason", "expired")).ready("9");
    assertThat(events.next()).isEqualTo(new ResyncImpl("9", "expired"));
    assertThat(events.next()).isEqualTo(new ReadyImpl("9"));
  }

  @Test
  @ExpectedErrors("Unhandled exception")
  void a_handler_failure_does_not_end_the_stream() throws Exception {
    ReadStream<LiveEvent> stream = client(node.url()).events();
    ReceivedEvents events = new ReceivedEvents(stream);
    Stream open = node.accept().ready("1");
    events.next(Ready.class);
    AtomicInteger failed = new AtomicInteger();
    stream.handler(_ -> {
      failed.incrementAndGet();
      throw new IllegalStateException("a bug of the program");
    });
    tell(open, "2", "one");
    await().until(() -> failed.get() == 1);
    ReceivedEvents later = new ReceivedEvents(stream);
    tell(open, "3", "two");
    assertThat(later.text()).isEqualTo("two");
  }

  @Test
  void a_stream_without_a_handler_disconnects_and_resumes_later() throws Exception {
    ReadStream<LiveEvent> stream = client(node.url()).events();
    ReceivedEvents events = new ReceivedEvents(stream);
    Stream open = node.accept().ready("1");
    events.next(Ready.class);
    stream.handler(null);
    open.awaitEnd();

    ReceivedEvents later = new ReceivedEvents(stream);
    Stream again = node.accept();
    assertThat(again.after()).isEqualTo("1");
    tell(again, "2", "later");
    assertThat(later.text()).isEqualTo("later");
  }

  @Test
  void the_stream_ends_with_its_client() throws Exception {
    ParleyClientImpl client = client(node.url());
    ReceivedEvents events = new ReceivedEvents(client.events());
    node.accept().ready("1");
    events.next(Ready.class);
    await(client.close());
    assertThat(events.next()).isEqualTo(ReceivedEvents.END);
  }

  @Test
  void group_read_position_and_identity_events_are_typed() throws Exception {
    ReceivedEvents events = events(node.url());
    Stream open = node.accept().ready("1");
    events.next(Ready.class);

    open.event("2", "member", node.founding(bob, "Tea").put("standing", "member"));
    GroupChangeImpl change = events.next(GroupChangeImpl.class);
    assertThat(change.op().title()).isEqualTo("Tea");
    assertThat(change.standing()).isEqualTo(Role.MEMBER);

    JsonObject read =
        new JsonObject()
            .put("chat_id", Ids.dmChat(alice.address(), bob.address()).toHex())
            .put("kind", "dm")
            .put("peer", alice.address().toString())
            .put("author", bob.address().toString())
            .put("position", "77")
            .put("hlc", Long.toString(5L << 16));
    open.event("3", "read", read);
    assertThat(events.next())
        .isEqualTo(
            new ReadPositionImpl("3", new Recipient.Peer(bob.address()), bob.address(), 77, 5));

    open.event("4", "identity", JsonTrees.of(ApiJson::writeIdentity, node.identity(bob, 1)));
    assertThat(events.next(NewIdentityImpl.class).identity().author()).isEqualTo(bob.address());
  }

  @Test
  void a_user_whom_the_node_refuses_gets_the_reason() throws Exception {
    node.refuse(403, "not_member");
    ReceivedEvents events = events(node.url());
    assertThat(events.next(ApiException.class).code()).isEqualTo("not_member");
  }

  @Test
  void an_invalid_cursor_is_refused_before_anything_is_sent() {
    ParleyClientImpl client = client(node.url());
    assertThatThrownBy(() -> client.events("1&x=2")).isInstanceOf(MalformedException.class);
  }
}
