package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.ClosedException;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.ParleyOptions;
import dev.parley.protocol.Hash;
import io.vertx.core.Deployable;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChatHostStartTest {

  @TempDir private Path data;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  private Parley node(JsonObject changes) {
    return await(
        Parley.create(vertx, ParleyOptions.fromJson(TestHost.settings(data).mergeIn(changes))));
  }

  private Throwable refusal(Parley node, byte[] secret) {
    return failure(ChatHost.create(vertx, node, secret, "Hill School"));
  }

  @Test
  void a_verticle_creates_the_node_and_the_host_on_its_event_loop() {
    ParleyOptions options = ParleyOptions.fromJson(TestHost.settings(data));
    Deployable verticle =
        _ ->
            Parley.create(vertx, options)
                .compose(node -> ChatHost.create(vertx, node, TestHost.SECRET, "Hill School"))
                .compose(host -> host.put("anna", "Anna").compose(_ -> host.unread("anna")));

    assertThat(await(vertx.deployVerticle(verticle))).isNotEmpty();
  }

  @Test
  void a_secret_of_another_length_is_refused_and_changes_nothing() {
    Parley node = node(JsonObject.of());

    assertThat(refusal(node, new byte[64]))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("not 64", "openssl rand");
    assertThat(node.firstLink()).isNotNull();
  }

  @Test
  void a_node_that_is_not_private_is_refused() {
    assertThat(refusal(node(JsonObject.of("access", "local")), TestHost.SECRET))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("\"access\": \"private\"");
  }

  @Test
  void a_node_without_a_port_is_refused() {
    Parley node = node(JsonObject.of("http.listen", false, "http.url", "https://example.org/chat"));

    assertThat(refusal(node, TestHost.SECRET)).hasMessageContaining("\"http.listen\"");
  }

  @Test
  void a_node_that_other_machines_can_reach_is_refused() {
    assertThat(refusal(node(JsonObject.of("http.host", "0.0.0.0")), TestHost.SECRET))
        .hasMessageContaining("\"http.host\": \"127.0.0.1\"");
  }

  @Test
  void a_network_with_people_is_refused_even_while_it_has_no_admin() {
    Parley node = node(JsonObject.of());
    await(node.admit(SigningKey.random().address()));

    assertThat(refusal(node, TestHost.SECRET)).hasMessageContaining("new data directory");
    assertThat(node.firstLink()).isNotNull();
  }

  @Test
  void another_secret_is_refused() {
    new TestHost(data).close();
    byte[] other = new byte[32];
    Arrays.fill(other, (byte) 1);

    assertThat(refusal(node(JsonObject.of()), other))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("not the account of this secret");
  }

  @Test
  void after_a_restart_a_new_member_gets_the_keys_of_the_whole_history() {
    Hash group;
    try (TestHost first = new TestHost(data)) {
      first.put("anna", "ben", "cleo");
      group = await(first.host.group("5b", "Class 5b", Map.of("anna", MEMBER))).chat();
      await(first.device("anna").send(new Recipient.Group(group), "under the first key"));
      await(first.host.group("5b", "Class 5b", Map.of("ben", MEMBER)));
      for (int i = 0; i < 120; i++) {
        await(first.host.chat().send(new Recipient.Group(group), "notice " + i));
      }
    }

    try (TestHost second = new TestHost(data)) {
      await(second.host.group("5b", "Class 5b", Map.of("ben", MEMBER, "cleo", MEMBER)));

      assertThat(second.texts("cleo", new Recipient.Group(group)))
          .hasSize(121)
          .contains("under the first key", "notice 0", "notice 119");
    }
  }

  @Test
  void a_cursor_delivers_the_missed_messages_from_a_copy_of_the_data(@TempDir Path other)
      throws IOException {
    String cursor;
    try (TestHost first = new TestHost(data)) {
      first.put("anna");
      Promise<ChatEvent> ready = Promise.promise();
      first.host.chat().events().handler(ready::tryComplete);
      cursor = await(ready.future()).cursor();
      await(first.device("anna").send(new Recipient.Peer(first.host.chat().address()), "missed"));
    }

    try (TestHost second = new TestHost(TestHost.copy(data, other.resolve("copy")))) {
      BlockingQueue<ChatEvent> events = new LinkedBlockingQueue<>();
      second.host.chat().events(cursor).handler(events::add);

      assertThat(((ChatEvent.Other) Wait.next(events)).event())
          .isInstanceOf(LiveEvent.Resync.class);
      await()
          .untilAsserted(() ->
              assertThat(events)
                  .anyMatch(event ->
                      event instanceof ChatEvent.Received it
                          && it.message().text().equals("missed")));
    }
  }

  @Test
  void calls_fail_as_closed_once_the_node_has_stopped() {
    try (TestHost test = new TestHost(data)) {
      test.put("anna");

      await(test.node.close());

      ChatHost host = test.host;
      assertThat(
              List.of(
                  host.unread("anna"),
                  host.put("ben", "Ben"),
                  host.remove("anna", false),
                  host.chatAs("anna"),
                  host.group("5b", "Class 5b", Map.of())))
          .allSatisfy(call -> assertThat(failure(call)).isInstanceOf(ClosedException.class));
    }
  }

  @Test
  void a_put_completes_one_that_a_crash_has_interrupted_after_the_admission() {
    try (TestHost test = new TestHost(data)) {
      await(test.node.admit(test.host.address("anna")));

      test.put("anna");

      await(test.host.chat().send(test.peer("anna"), "hello"));
      assertThat(test.texts("anna", new Recipient.Peer(test.host.chat().address())))
          .containsExactly("hello");
    }
  }
}
