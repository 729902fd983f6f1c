package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.FreePort;
import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.content.Poll;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the gateway has accepted arrives once, wherever its first run has stopped.
@Tag("slow")
class SendQueueTest {

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final ChatStorageImpl storage = PrivateNetworkUsers.storage();
  private final Document root = Document.rootIn(storage);
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private Recipient toAda;
  private SigningKey key;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.MEMBER);
    toAda = new Recipient.Peer(ada.address());
    key = club.network.addPerson(Role.MEMBER);
    await(club.chat(key, storage).publishKey());
  }

  @AfterEach
  void stop() {
    club.close();
    await(vertx.close());
  }

  /// Runs a queue, and ends it with all that its client is doing.
  private void run(URI node, Consumer<SendQueue> work) {
    ParleyClientImpl plain =
        ParleyClientImpl.create(vertx, ClientOptions.of(node, key).withClock(club.clock));
    work.accept(new SendQueue(ChatClientImpl.of(plain, storage), root, new TelegramIds(root, key)));
    await(plain.close());
  }

  private URI nowhere() {
    return URI.create("http://127.0.0.1:" + FreePort.next());
  }

  private Job text(String words) {
    return Job.message(toAda, Text.plain(words), 0);
  }

  private List<ChatMessage> read() {
    return await(ada.messages(new Recipient.Peer(key.address()), MessageFilter.latest(50)))
        .page()
        .messages()
        .stream()
        .sorted()
        .toList();
  }

  private List<ChatMessage> readAfterRestart() {
    run(
        TestNetwork.url(club.network.first()),
        queue -> {
          queue.add(text("end"));
          await().until(() -> read().stream().anyMatch(one -> one.text().equals("end")));
        });
    return read();
  }

  @Test
  void what_waits_for_the_node_is_sent_in_its_order_by_the_next_run() {
    run(
        nowhere(),
        queue -> {
          int first = queue.add(text("tpyo"));
          int wrong = queue.add(text("wrong"));
          queue.add(Job.change(Job.Kind.EDIT, toAda, first, Text.plain("typo")));
          queue.add(Job.change(Job.Kind.DELETE, toAda, wrong, Text.plain("")));
          queue.add(Job.change(Job.Kind.REACTION, toAda, wrong, Text.plain("👍")));
          queue.add(
              Job.message(toAda, Text.plain(""), first).withFile("a.txt", Text.plain("log")),
              new byte[] {7});
          queue.add(Job.poll(toAda, Poll.of("Who?", List.of("I", "you")), 0));
        });

    List<ChatMessage> all =
        readAfterRestart().stream().filter(one -> one.deletedBy() == null).toList();

    assertThat(all)
        .map(ChatMessage::text)
        .containsExactly("typo", "log", "Who?\n1. I\n2. you", "end");
    assertThat(all.get(1).quote().id()).isEqualTo(all.get(0).id());
    assertThat(await(ada.read(all.get(1).downloads().getFirst()))).containsExactly(7);
    assertThat(all.get(2).poll()).isNotNull();
  }

  @Test
  void a_message_whose_answer_was_lost_is_not_sent_again() {

    LossyProxy proxy = new LossyProxy(vertx, TestNetwork.url(club.network.first()));
    run(
        proxy.url(),
        queue -> {
          queue.add(text("first"));
          await().until(() -> root.child("outbox").child("queues").json().isEmpty());
          proxy.loseAnswers();
          queue.add(text("once"));
          await().until(() -> read().stream().anyMatch(one -> one.text().equals("once")));
        });

    assertThat(readAfterRestart()).map(ChatMessage::text).containsExactly("first", "once", "end");
  }

  @Test
  void a_chat_whose_half_of_the_queue_is_full_is_told_so_also_after_a_restart() {
    run(nowhere(), queue -> IntStream.range(0, 1_000).forEach(i -> queue.add(text("" + i))));

    run(
        nowhere(),
        queue ->
            assertThatThrownBy(() -> queue.add(text("more")))
                .isInstanceOfSatisfying(
                    CallRefused.class, it -> assertThat(it.status).isEqualTo(429))
                .hasMessageContaining("the queue is full"));
  }

  @Test
  void the_error_page_of_a_proxy_drops_nothing() {
    int port =
        await(
                vertx
                    .createHttpServer()
                    .requestHandler(it -> it.response().setStatusCode(403).end("<h1>No</h1>"))
                    .listen(0, "127.0.0.1"))
            .actualPort();
    run(URI.create("http://127.0.0.1:" + port), queue -> queue.add(text("kept")));

    assertThat(readAfterRestart()).map(ChatMessage::text).containsExactly("kept", "end");
  }

  @Test
  void a_text_that_is_too_long_goes_as_a_file() {
    String log = "😀".repeat(Text.MAX_BYTES / 4 + 1);
    run(nowhere(), queue -> queue.add(text(log)));

    ChatMessage message = readAfterRestart().getFirst();

    assertThat(message.text()).isEqualTo("😀".repeat(1_000) + "…");
    assertThat(await(ada.read(message.downloads().getFirst())))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(log);
  }

  @Test
  void a_reply_to_somebody_without_a_key_is_dropped_instead_of_filling_the_queue() {
    Recipient keyless = new Recipient.Peer(club.network.addPerson(Role.MEMBER).address());
    run(nowhere(), queue -> queue.add(Job.message(keyless, Text.plain("hello"), 0)));

    run(
        TestNetwork.url(club.network.first()),
        _ -> await().until(() -> root.child("outbox").child("queues").json().isEmpty()));
  }
}
