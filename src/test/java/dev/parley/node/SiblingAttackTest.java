package dev.parley.node;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node repeats at another node of the network what a user has signed for it.
@Tag("slow")
class SiblingAttackTest {

  private static final AtomicLong LATER_MS = new AtomicLong();
  private static Vertx vertx;
  private static TestNetwork network;
  private static Parley first;
  private static Parley second;
  private static SigningKey alice;

  @BeforeAll
  static void start(@TempDir Path directory) {
    vertx = Vertx.vertx();
    network =
        TestNetwork.found(
            vertx, directory, options -> options.withClock(() -> Instant.ofEpochMilli(nowMs())));
    first = network.first();
    alice = network.addPerson(Role.MEMBER);
    second = network.addNode("second");
    awaitStatus(second, first.peerId(), 200);
    awaitStatus(first, second.peerId(), 200);
  }

  @AfterAll
  static void stop() {
    network.close();
    await(vertx.close());
  }

  @Test
  void a_repeated_message_is_stored_once() {
    Message message =
        new RequestSigner(alice, SigningString.PLAIN, first.peerId())
            .record(
                nowMs(), signed -> Message.dialog(alice.address(), 0, "once", Bytes.EMPTY, signed));

    assertThat(send(second, message).status()).isEqualTo(202);
    send(first, message);

    for (Parley node : new Parley[] {first, second}) {
      Reply page = call(node, first.peerId(), "GET", path(), "");
      assertThat(page.json().getJsonArray("messages")).hasSize(1);
    }
  }

  @Test
  void an_operators_request_is_refused_at_a_sibling() {
    Reply report = call(second, first.peerId(), "GET", "/operator", "");
    Reply change = call(second, first.peerId(), "POST", "/operator/log", "{}");

    assertThat(report.code()).isEqualTo("not_this_node");
    assertThat(change.code()).isEqualTo("not_this_node");
    assertThat(change.json().getString("detail")).contains("that node's own address");
    assertThat(call(second, second.peerId(), "GET", "/operator", "").code())
        .isEqualTo("not_operator");
  }

  @Test
  void a_removed_node_is_no_sibling_and_loses_the_streams_that_it_has_opened() throws Exception {
    NodeId third = network.addNode("third").peerId();
    awaitStatus(second, third, 200);
    HttpResponse<Stream<String>> stream =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .build()
            .send(
                request(second, first.peerId(), "GET", "/events", ""),
                HttpResponse.BodyHandlers.ofLines());
    CompletableFuture<List<String>> lines =
        CompletableFuture.supplyAsync(
            () -> stream.body().toList(), task -> new Thread(task).start());

    network.byRoot(OpType.REMOVE, Signatures.addressOf(third), Role.NODE, Terms.NONE);

    awaitStatus(second, third, 401);
    assertThat(call(second, third, "GET", "/conversations", "").code()).isEqualTo("wrong_node");
    network.stop("third");
    await()
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> LATER_MS.addAndGet(61_000) > 0 && lines.isDone());
    assertThat(lines.get()).contains("event: ready", "event: end");
  }

  @Test
  void a_node_of_another_network_is_no_sibling() {
    byte[] key = first.peerId().publicKey();
    key[0] ^= 1;

    Reply reply = call(second, NodeId.ofPublicKey(key), "GET", "/conversations", "");

    assertThat(reply.code()).isEqualTo("wrong_node");
  }

  private static void awaitStatus(Parley at, NodeId signedFor, int status) {
    await()
        .pollInterval(Duration.ofMillis(200))
        .until(() -> call(at, signedFor, "GET", "/conversations", "").status() == status);
  }

  private static long nowMs() {
    return System.currentTimeMillis() + LATER_MS.get();
  }

  private static String path() {
    return "/dialogs/" + alice.address() + "/messages";
  }

  private static Reply send(Parley at, Message message) {
    String body = "{\"text\":\"" + message.text() + "\"}";
    long ts = message.signed().originTs();
    return HttpTestUser.exchange(
        request(
            at, message.signed().origin(), "POST", path(), body, ts, message.signed().signature()));
  }

  private static Reply call(Parley at, NodeId signedFor, String method, String path, String body) {
    return HttpTestUser.exchange(request(at, signedFor, method, path, body));
  }

  private static HttpRequest request(
      Parley at, NodeId signedFor, String method, String path, String body) {
    long ts = nowMs();
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    byte[] text =
        SigningString.ofRequest(method, path, alice.address(), ts, signedFor.toString(), bytes);
    return request(at, signedFor, method, path, body, ts, alice.sign(SigningString.PLAIN, text));
  }

  private static HttpRequest request(
      Parley at, NodeId node, String method, String path, String body, long ts, Signature sig) {
    return HttpRequest.newBuilder(TestNetwork.url(at).resolve(path))
        .method(method, HttpRequest.BodyPublishers.ofString(body))
        .header("Content-Type", "application/json")
        .header("X-User", alice.address().toString())
        .header("X-Ts", Long.toString(ts))
        .header("X-Node", node.toString())
        .header("X-Sig", sig.toHex())
        .header("X-Sig-Version", "1")
        .build();
  }
}
