package dev.parley.client.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent.Interrupted;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.LiveEvent.Rejected;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.ReceivedEvents;
import dev.parley.client.ScriptedNode;
import dev.parley.client.ScriptedNode.Stream;
import dev.parley.client.http.JsonTrees;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Message;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A node that lies on the event stream deceives nobody and fills nothing.
@ExtendWith(VertxExtension.class)
class LyingEventsAttackTest {

  private final SigningKey alice = SigningKey.random();
  private final SigningKey bob = SigningKey.random();
  private final SigningKey mallory = SigningKey.random();

  private Vertx vertx;
  private ScriptedNode liar;
  private ReceivedEvents events;
  private Stream stream;

  @BeforeEach
  void start(Vertx vertx) throws Exception {
    this.vertx = vertx;
    liar = new ScriptedNode(vertx);
    events = events(ClientOptions.of(liar.url(), alice));
    stream = liar.accept().ready("1");
    events.next(Ready.class);
  }

  private ReceivedEvents events(ClientOptions options) {
    return new ReceivedEvents(ParleyClientImpl.create(vertx, options).events());
  }

  private Message fromBob(String text) {
    return liar.message(bob, alice.address(), text);
  }

  private void assertRejected(String type, JsonObject forged, String reason) throws Exception {
    stream.event("2", type, forged).message("3", fromBob("true"));
    Rejected rejected = events.next(Rejected.class);
    assertThat(rejected.type()).isEqualTo(type);
    assertThat(rejected.reason()).contains(reason);
    assertThat(events.text()).isEqualTo("true");
  }

  @Test
  void a_forged_message_is_reported_and_not_shown() throws Exception {
    JsonObject forged = JsonTrees.of(ApiJson::writeMessage, fromBob("I owe you 5"));
    Message other = liar.message(mallory, alice.address(), "I owe you 5");
    forged.put("sig", other.signed().signature().toHex());
    assertRejected("message", forged, "sig is not a valid signature of the author");
  }

  @Test
  void a_message_of_other_people_is_reported() throws Exception {
    JsonObject foreign =
        JsonTrees.of(ApiJson::writeMessage, liar.message(bob, mallory.address(), "hi"));
    assertRejected("message", foreign, "chat_id is that of others");
  }

  @Test
  void a_forged_op_and_a_forged_identity_are_reported() throws Exception {
    assertRejected("member", liar.founding(bob, "Tea").put("title", "Coffee"), "op_id");
    JsonObject identity =
        JsonTrees.of(ApiJson::writeIdentity, liar.identity(bob, 1)).put("blob", "Ag==");
    assertRejected("identity", identity, "sig is not a valid signature of the author");
  }

  @Test
  void an_event_with_invalid_json_is_reported() throws Exception {
    stream.raw("id: 2\nevent: message\ndata: {{{\n\n").message("3", fromBob("true"));
    events.next(Rejected.class);
    assertThat(events.text()).isEqualTo("true");
  }

  @Test
  void a_repeated_message_is_delivered_once() throws Exception {
    Message message = fromBob("pay me 5");
    stream.message("2", message).message("3", message).message("4", fromBob("true"));
    assertThat(List.of(events.text(), events.text())).containsExactly("pay me 5", "true");
  }

  @Test
  void a_cursor_cannot_smuggle_anything_into_the_next_request() throws Exception {
    stream.event("1&limit=1 HTTP/1.1", "ready", new JsonObject());
    events.next(Interrupted.class);
    assertThat(liar.accept().request().uri()).isEqualTo("/events?after=1");
  }

  @Test
  void an_endless_event_is_cut_off() throws Exception {
    stream.raw("data: ");
    for (int sent = 0; sent <= SseParser.MAX_EVENT_BYTES; sent += 64 * 1024) {
      stream.raw("x".repeat(64 * 1024));
    }
    assertThat(events.next(Interrupted.class).reason()).contains("an event without an end");
    stream.awaitEnd();
  }

  @Test
  void the_client_switches_from_a_lying_node_to_a_second_node() throws Exception {
    ScriptedNode honest = new ScriptedNode(vertx);
    ReceivedEvents both = events(ClientOptions.of(List.of(liar.url(), honest.url()), alice));
    Stream lying = liar.accept().ready("1");
    both.next(Ready.class);
    honest.accept().ready("h1").awaitEnd();
    lying.raw("id: ?\nevent: ready\ndata: {}\n\n");

    both.next(Interrupted.class);
    honest.accept().message("h2", honest.message(bob, alice.address(), "true")).ready("h2");
    assertThat(both.text()).isEqualTo("true");
  }
}
