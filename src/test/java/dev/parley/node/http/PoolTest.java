package dev.parley.node.http;

import static dev.parley.Wait.await;
import static dev.parley.node.http.PoolNodes.SECRET;
import static dev.parley.node.http.PoolNodes.inPool;
import static dev.parley.node.http.PoolNodes.ready;
import static dev.parley.node.http.PoolNodes.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.push.PushOptions;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes of one pool share what is no record. Each request goes to a node of its own.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PoolTest {

  private static final Duration DELAY = Duration.ofSeconds(2);

  private final Vertx vertx = Vertx.vertx();
  private final Map<String, Parley> nodes = new LinkedHashMap<>();
  private LocalPushService service;
  private TestNetwork network;
  private SigningKey friend;

  /// Somebody with a browser, whose endpoint ends with the person's address.
  private final class Person {

    final SigningKey key = member();
    final String path = "/" + key.address();
    long messages;

    String subscribe(String at) {
      JsonObject body = JsonObject.of("endpoint", Notified.ENDPOINT + path);
      return signed(nodes.get(at), key, "POST", "/push", body).json().getString("id");
    }

    JsonObject push(Parley at) {
      return signed(at, key, "GET", "/push", null).json();
    }

    int subscriptions(Parley at) {
      return push(at).getJsonArray("subscriptions").size();
    }

    Receipt getsMessage() {
      messages++;
      ParleyClient sender = network.client(nodes.get("first"), friend);
      Recipient to = new Recipient.Peer(key.address());
      return await(sender.send(to, Draft.text("hi"), WriteConcern.COMMITTED));
    }

    /// Returns when the person has got the push for a new message.
    void isNotified() {
      long before = pushes();
      String id = getsMessage().key().toHex();
      await().until(() -> pushes() > before);
      await().until(() -> nodes.values().stream().allMatch(at -> push(at).encode().contains(id)));
    }

    long pushes() {
      return service.count(path);
    }
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    service = new LocalPushService(directory);
    network = TestNetwork.found(vertx, directory, this::settings);
    nodes.put("first", ready(network.first()));
    nodes.put("b", ready(network.addNode("b")));
    nodes.put("c", ready(network.addNode("c")));
    friend = member();
    awaitPool();
  }

  private NodeOptions settings(NodeOptions options) {
    PushOptions push = OptionsEditor.with(service.options(null), "delay", DELAY);
    return inPool(Duration.ZERO, SECRET).apply(options.withPush(push));
  }

  @AfterAll
  void stop() {
    network.close();
    service.close();
    await(vertx.close());
  }

  private SigningKey member() {
    SigningKey key = network.addPerson(Role.MEMBER);
    for (Parley node : nodes.values()) {
      await().until(() -> signed(node, key, "GET", "/push", null).status() == 200);
    }
    return key;
  }

  /// Waits until each node reaches all others.
  private void awaitPool() {
    for (String name : nodes.keySet()) {
      Person probe = new Person();
      probe.subscribe(name);
      await().until(() -> nodes.values().stream().allMatch(at -> probe.subscriptions(at) == 1));
    }
  }

  /// A subscriber whom a node follows: that begins a moment after the subscription.
  private Person subscriber(String at) {
    Person person = new Person();
    person.subscribe(at);
    await()
        .pollDelay(Duration.ofSeconds(1))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> {
          boolean isFollowed = person.pushes() > 0;
          if (!isFollowed) {
            person.getsMessage();
          }
          return isFollowed;
        });
    return person;
  }

  private void whileStopped(String name, Runnable action) {
    nodes.remove(name);
    network.stop(name);
    try {
      action.run();
    } finally {
      nodes.put(name, ready(network.start(name)));
      awaitPool();
    }
  }

  @Test
  void all_nodes_have_one_push_key_and_sign_with_it() throws Exception {
    Person ada = subscriber("b");
    String key = ada.push(nodes.get("b")).getString("key");

    assertThat(nodes.values()).allMatch(node -> ada.push(node).getString("key").equals(key));
    String header = service.notifications.peek().headers().get("Authorization");
    assertThat(PushTest.isSignedBy(key, header.replaceAll("vapid t=|, k=.*", ""))).isTrue();
  }

  @Test
  void the_next_request_finds_a_subscription_or_its_removal_at_any_node() {
    Person ada = new Person();

    String id = ada.subscribe("b");
    assertThat(nodes.values()).allMatch(node -> ada.subscriptions(node) == 1);

    assertThat(signed(nodes.get("c"), ada.key, "DELETE", "/push/" + id, null).status())
        .isEqualTo(200);
    assertThat(nodes.values()).allMatch(node -> ada.subscriptions(node) == 0);
  }

  @Test
  void each_message_causes_one_push_and_every_node_can_say_what_it_was_about() {
    Person ada = subscriber("b");
    Person marker = subscriber("c");

    for (int i = 0; i < 5; i++) {
      ada.isNotified();
    }

    marker.isNotified();
    assertThat(ada.pushes()).isLessThanOrEqualTo(ada.messages);
  }

  @Test
  void a_mute_holds_at_all_nodes() {
    Person ada = subscriber("b");
    Person marker = subscriber("b");
    JsonObject blocked = JsonObject.of("blocked", JsonArray.of(friend.address().toString()));
    assertThat(signed(nodes.get("c"), ada.key, "PUT", "/push", blocked).status()).isEqualTo(200);

    ada.getsMessage();

    marker.isNotified();
    marker.isNotified();
    assertThat(ada.pushes()).isLessThan(ada.messages);
  }

  @Test
  void a_user_who_is_online_at_one_node_gets_no_push_from_the_others_before_the_delay() {
    Person ada = subscriber("b");
    AtomicBoolean isOnline = new AtomicBoolean();
    network
        .client(nodes.get("c"), ada.key)
        .events()
        .handler(event -> isOnline.compareAndSet(false, event instanceof LiveEvent.Ready));
    await().untilTrue(isOnline);
    long sentAt = System.nanoTime();

    ada.isNotified();

    assertThat(Duration.ofNanos(System.nanoTime() - sentAt)).isGreaterThanOrEqualTo(DELAY);
  }

  @Test
  void pushes_go_on_without_the_node_that_took_the_subscription_and_it_learns_what_it_missed() {
    Person ada = subscriber("b");
    Person leaver = new Person();
    String id = leaver.subscribe("b");
    Person newcomer = new Person();

    whileStopped(
        "b",
        () -> {
          ada.isNotified();
          newcomer.subscribe("c");
          signed(nodes.get("c"), leaver.key, "DELETE", "/push/" + id, null);
        });

    await().until(() -> newcomer.subscriptions(nodes.get("b")) == 1);
    await().until(() -> nodes.values().stream().allMatch(at -> leaver.subscriptions(at) == 0));
    ada.isNotified();
    assertThat(ada.pushes())
        .as("the old message is not pushed again")
        .isLessThanOrEqualTo(ada.messages);
  }

  @Test
  void two_devices_meet_at_different_nodes_also_after_one_has_restarted() {
    SigningKey meeting = SigningKey.random();
    SigningKey device = SigningKey.random();
    JsonObject mailbox = JsonObject.of("address", meeting.address().toString());
    assertThat(signed(nodes.get("b"), friend, "POST", "/guests", mailbox).status()).isEqualTo(200);

    assertThat(PoolNodes.askForKeys(nodes.get("c"), device, meeting.address()).status())
        .isEqualTo(202);
    assertThat(messages("first", meeting, device)).hasSize(1);

    whileStopped("b", () -> assertThat(messages("c", meeting, device)).hasSize(1));
    await().ignoreExceptions().until(() -> messages("b", meeting, device).size() == 1);
  }

  private List<?> messages(String at, SigningKey reader, SigningKey peer) {
    ParleyClient client = network.client(nodes.get(at), reader);
    Recipient with = new Recipient.Peer(peer.address());
    return await(client.messages(with, MessageFilter.latest(10))).messages();
  }

  @Test
  void the_first_link_makes_an_admin_also_at_another_node_than_the_founder() {
    network.join(nodes.get("c"), network.first().firstLink());

    await().until(() -> network.first().firstLink() == null);
    assertThat(network.roster(network.first()).members())
        .anyMatch(member ->
            member.role() == Role.ADMIN && !member.address().equals(network.root().address()));
  }
}
