package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.events.LiveEventRecords.ReadyImpl;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What chat keys cost in requests, keys and answers.
@Tag("slow")
class KeyCostsTest {

  @TempDir private Path data;
  private final TestClock clock = new TestClock();
  private ClientTestNode node;

  @BeforeEach
  void start() {
    node = ClientTestNode.at(data, clock);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private TestDevice person() {
    return TestDevice.published(node.url(), clock);
  }

  @Test
  void a_usual_send_of_a_running_client_is_one_small_request() {
    try (LyingNode counting = new LyingNode(node)) {
      TestDevice ben = person();
      ChatClientImpl ada =
          ChatClientImpl.of(
              ParleyClientImpl.blocking(
                  ClientOptions.of(counting.url(), SigningKey.random()).withClock(clock)),
              PrivateNetworkUsers.storage());
      Hash group =
          await(ada.groups().create(ChatKind.GROUP, "Tea", Map.of(ben.address(), Role.MEMBER)))
              .chat();
      await(ada.encrypted().note(new ReadyImpl("")));

      for (Recipient to : List.of(ben.recipient(), new Recipient.Group(group))) {
        await(ada.send(to, "first"));
        clock.advance(Duration.ofMinutes(2));
        counting.requests().clear();
        await(ada.send(to, "second"));

        assertThat(counting.requests()).containsExactly(to.path() + "/messages");
      }
      assertThat(ben.records(group, null)).allMatch(record -> record.contentBytes() < 256);
    }
  }

  @Test
  void people_who_join_a_group_with_history_while_others_write_cause_no_new_key() {
    List<TestDevice> writers = List.of(person(), person());
    Hash group = writers.get(0).createsGroup(true, writers.get(1));
    JoinLink link = writers.get(0).link(group);
    writers.get(0).send(group, "welcome");
    List<TestDevice> newcomers = Stream.generate(this::person).limit(TestSize.of(8, 100)).toList();

    CompletableFuture<Void> joins =
        CompletableFuture.runAsync(() -> newcomers.forEach(one -> one.joins(link)));
    IntStream.range(0, newcomers.size()).forEach(i -> writers.get(i % 2).send(group, "text " + i));
    await(joins, Wait.LONG);
    // Whoever saw nothing but key requests when joining asks when reading further back.
    newcomers.forEach(one -> one.visits(group));
    writers.get(0).visits(group);

    assertThat(writers.get(0).keyIds(group)).hasSize(1);
    assertThat(newcomers)
        .allSatisfy(one ->
            assertThat(one.texts(group))
                .hasSize(1 + newcomers.size())
                .noneMatch(text -> text.startsWith("[")));
  }

  @Test
  void a_request_among_many_online_devices_gets_few_answers() {
    TestDevice admin = person();
    List<TestDevice> members = Stream.generate(this::person).limit(TestSize.of(20, 100)).toList();
    Hash group = admin.createsGroup(true, members.toArray(TestDevice[]::new));
    JoinLink link = admin.link(group);
    admin.send(group, "welcome");
    Vertx vertx = Vertx.vertx();
    try {
      List<ChatClientImpl> online = new ArrayList<>();
      Set<Address> sawRequest = ConcurrentHashMap.newKeySet();
      for (TestDevice member : members) {
        member.accepts(group).texts(group);
        ChatClientImpl client =
            ChatClientImpl.create(
                vertx,
                ClientOptions.of(node.url(), member.key()).withClock(clock),
                TestStorage.withKeys(member.store()));
        client
            .events()
            .handler(event -> {
              if (event instanceof ChatEvent.Received it && it.message().text().equals("hello")) {
                sawRequest.add(member.address());
              }
            });
        online.add(client);
      }
      await().until(() -> online.stream().allMatch(client -> client.encrypted().connection() != 0));
      TestDevice newcomer = person();

      newcomer.joins(link);
      await().until(() -> newcomer.records(group, newcomer.address()).size() > 0);
      admin.send(group, "hello");
      await().until(() -> sawRequest.size() == members.size());
      online.forEach(client -> await(client.encrypted().flushKeyExchange()));

      assertThat(newcomer.texts(group)).containsExactly("welcome", "hello");
      assertThat(admin.records(group, newcomer.address())).hasSizeLessThan(members.size() * 3 / 4);
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void nobody_is_added_to_a_full_group_and_nothing_is_sent_to_one_that_is_far_too_large() {
    TestDevice admin = person();
    Map<Address, Role> crowd = new HashMap<>();
    IntStream.range(0, EncryptedClient.MAX_READERS)
        .forEach(i ->
            crowd.put(
                Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(i + 1).array()),
                Role.MEMBER));
    Hash group =
        await(
                admin
                    .client()
                    .plain()
                    .signedBy(admin.key())
                    .groups()
                    .create(ChatKind.GROUP, "Crowd", crowd))
            .chat();

    assertThat(failure(admin.groups().create(ChatKind.GROUP, "Crowd", crowd)))
        .hasMessageContaining("at most 1000 members");
    assertThat(failure(admin.groups().add(group, SigningKey.random().address(), Role.MEMBER)))
        .hasMessageContaining("at most 1000 members");
    assertThatThrownBy(() -> admin.send(group, "hello")).hasMessageContaining("1201 members");
    await(admin.groups().add(group, crowd.keySet().iterator().next(), Role.ADMIN));
  }
}
