package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.api.OtherNode;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The header that makes a request wait for a record, used honestly, to probe for the records of
/// others, and to tie up the node. A request that waits shows itself by a query to the peers.
@Tag("slow")
class ReadYourWritesAttackTest {

  private static final NodeId SIBLING =
      NodeId.parse("16Uiu2HAmThk9GkvY8L1QyD1pyzMUVdTGi9GTmyyA5cYNzbvD8yXr");

  private static HttpTestNode node;
  private static FakeNetwork network;

  private final HttpTestUser alice = new HttpTestUser(node);
  private final HttpTestUser mallory = new HttpTestUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    List<OtherNode> others = List.of(new OtherNode("https://chat.example", SIBLING));
    node =
        HttpTestNode.withStore(
            directory,
            OptionsEditor.with(HttpTestNode.options().withInstances(1), "otherNodes", others));
    network = node.network();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void forgetQueries() {
    network.answers(_ -> Future.succeededFuture(new Outcomes(List.of()))).asked.clear();
  }

  @Test
  void a_read_waits_until_the_named_write_has_arrived() {
    Message message = atSibling(alice, "late");
    network.answers(_ -> {
      CompletableFuture.runAsync(() -> node.store(List.of(message), Source.REPLICA));
      return Future.succeededFuture(new Outcomes(List.of()));
    });

    Reply page = read(alice, "message." + message.key());

    assertThat(page.json().getJsonArray("messages")).hasSize(1);
  }

  @Test
  void a_write_is_named_in_its_response_and_needs_no_wait_here() {
    Reply sent = alice.send(alice.address(), "here");

    assertThat(sent.header("X-Written")).isEqualTo("message." + sent.json().getString("msg_id"));
    assertThat(read(alice, sent.header("X-Written")).status()).isEqualTo(200);
    assertThat(network.asked).isEmpty();
  }

  @Test
  void an_older_identity_does_not_end_the_wait() {
    String token = alice.publish(new byte[] {1}).header("X-Written");
    String newer = token.replace("." + alice.ts, "." + (alice.ts + 1));

    assertThat(read(alice, newer).status()).isEqualTo(200);

    assertThat(network.asked).isNotEmpty();
  }

  @Test
  void a_lost_write_delays_one_request_only() {
    String token = "message." + atSibling(alice, "lost").key();
    assertThat(read(alice, token).status()).isEqualTo(200);
    assertThat(network.asked).isNotEmpty();
    network.asked.clear();

    assertThat(read(alice, token).status()).isEqualTo(200);

    assertThat(network.asked).isEmpty();
  }

  @Test
  void the_record_of_another_user_is_waited_for_as_if_it_did_not_exist() {
    Reply sent = alice.send(alice.address(), "secret");

    read(mallory, sent.header("X-Written"));

    assertThat(network.asked)
        .flatExtracting(MeshQuery::keys)
        .extracting(Object::toString)
        .contains(sent.json().getString("msg_id"));
  }

  @Test
  void a_forged_request_never_waits() {
    Reply reply = read(mallory.claiming(alice.address()), "message." + "0".repeat(64));

    assertThat(reply.code()).isEqualTo("bad_signature");
    assertThat(network.asked).isEmpty();
  }

  @Test
  void a_replayed_record_does_not_wait_for_its_authors_other_records() {
    String body = "{\"text\":\"seen by all\"}";
    Message message = atSibling(alice, "seen by all");
    Map<String, String> headers = alice.requestHeaders("POST", "/", "", alice.ts);
    headers.put("X-Node", SIBLING.toString());
    headers.put("X-Sig", message.signed().signature().toHex());
    headers.put("X-Written", "read." + "0".repeat(64) + ".7");

    Reply reply = mallory.call("POST", "/dialogs/" + alice.address() + "/messages", body, headers);

    assertThat(reply.status()).isEqualTo(202);
    assertThat(network.asked).isEmpty();
  }

  @Test
  void a_malformed_header_is_refused() {
    String token = "message." + "0".repeat(64);
    String tooMany = String.join(",", Collections.nCopies(17, token));

    for (String header : List.of("message.00", token + ".x", token + ",", tooMany)) {
      assertThat(read(mallory, header).field()).isEqualTo("X-Written");
    }
    assertThat(read(mallory, "future." + "0".repeat(64)).status()).isEqualTo(200);
  }

  @Test
  void one_address_cannot_keep_many_requests_waiting() {
    network.says(FakeNetwork.state(false, FakeNetwork.peer(SIBLING.toString(), true, List.of())));
    String path = "/identity/" + mallory.address();
    Map<String, String> headers = mallory.requestHeaders("GET", path, "", mallory.ts);
    List<CompletableFuture<HttpResponse<Void>>> flood = new ArrayList<>();

    for (int i = 0; i < 200; i++) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create(node.url(path))).timeout(Duration.ofMinutes(1));
      headers.forEach(request::header);
      request.header("X-Written", String.format(Locale.ROOT, "message.%064x", i + 1));
      flood.add(
          HttpTestUser.HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding()));
    }

    assertThat(alice.send(alice.address(), "meanwhile").status()).isEqualTo(202);
    assertThat(flood.stream().map(answer -> answer.join().statusCode())).contains(404, 429);
    network.says(NetworkState.ALONE);
  }

  /// A message to oneself, as a sibling has stamped it.
  private static Message atSibling(HttpTestUser author, String text) {
    Function<Signature, Message> signed =
        signature ->
            Message.dialog(
                author.address(),
                0,
                text,
                Bytes.EMPTY,
                new Signed(
                    author.address(), author.ts, SIBLING, 1, signature, Hlc.of(author.ts, 0)));
    return signed.apply(author.key.sign(1, SigningString.ofRecord(signed.apply(null))));
  }

  private static Reply read(HttpTestUser user, String written) {
    String path = "/dialogs/" + user.address() + "/messages";
    Map<String, String> headers = user.requestHeaders("GET", path, "", ++user.ts);
    headers.put("X-Written", written);
    return user.call("GET", path, null, headers);
  }
}
