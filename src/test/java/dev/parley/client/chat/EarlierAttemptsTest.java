package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A text that a node has stored is not encrypted again, since later members could read it.
class EarlierAttemptsTest {

  private static ChatUsers chatters;

  private final User ada = chatters.user();
  private final User dora = chatters.user();
  private final Recipient board = ada.createsGroup();
  private final Hash group = board.chat(ada.address);
  private final String messages = board.path() + "/messages";

  /// Stands in for a sibling that lacks the first attempt when it gets the second request.
  private final LyingNode sibling = new LyingNode(chatters.node);

  private final LossyProxy proxy = new LossyProxy(chatters.vertx, sibling.url());
  private ChatClientImpl client;
  private Hash greeting;

  @BeforeAll
  static void startNode(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stopNode() {
    chatters.close();
  }

  @BeforeEach
  void greet() {
    await(ada.chat.setHistory(group, false));
    client = start();
    greeting = await(client.send(board, "hello")).receipt().key();
  }

  @AfterEach
  void stop() {
    sibling.close();
  }

  private ChatClientImpl start() {
    return ChatClientImpl.create(
        chatters.vertx,
        ClientOptions.of(proxy.url(), ada.key).withClock(chatters.clock),
        ada.storage);
  }

  private List<Message> textsAtNode() {
    return await(ada.chat.encrypted().plain().recordPage(board, MessageFilter.latest(20)))
        .records()
        .stream()
        .filter(record -> record.type() == 0)
        .toList();
  }

  private Future<?> addDora() {
    return ada.chat.groups().add(group, dora.address, Role.MEMBER);
  }

  private void refuseNextText(String changed) {
    sibling.refuseOnce(
        messages, JsonObject.of("code", "moved_on", "changed", JsonArray.of(changed)));
  }

  private void loseNextResponseAndAddDora() {
    proxy.beforeNextAnswer(
        messages,
        () -> addDora().onSuccess(_ -> proxy.loseNextAnswers(1, () -> refuseNextText("ops"))));
  }

  @Test
  void a_send_reports_the_stored_attempt_although_its_retry_was_refused() {
    loseNextResponseAndAddDora();

    Sent sent = await(client.send(board, "before Dora"));

    assertThat(textsAtNode()).map(Message::key).containsExactly(sent.receipt().key(), greeting);
    assertThat(sent.receipt().hlc()).isEqualTo(textsAtNode().getFirst().hlc());
    assertThat(sent.isEncrypted()).isTrue();
    assertThat(ada.finds("before")).containsExactly("before Dora");
  }

  @Test
  void a_send_is_unconfirmed_if_the_node_does_not_say_whether_it_has_the_attempt() {
    loseNextResponseAndAddDora();
    proxy.loseLookups();

    assertThat(failure(client.send(board, "before Dora"))).isInstanceOf(UnconfirmedException.class);
    assertThat(textsAtNode()).hasSize(2);
  }

  @Test
  void a_lost_text_gets_a_new_key_if_the_node_lacks_the_grant_of_the_old_one() {
    proxy.loseNextWrites(1, () -> refuseNextText("record"));

    await(client.send(board, "after a restore"));

    MessageFilter grants = MessageFilter.latest(20).addressedTo(ada.address);
    assertThat(await(ada.chat.encrypted().plain().messages(board, grants)).messages()).hasSize(2);
    assertThat(textsAtNode()).hasSize(2);
  }

  @Test
  void an_outbox_finds_a_stored_attempt_that_was_not_the_first() {
    Promise<Void> firstWasLost = Promise.promise();
    proxy.hold(
        (path, body) -> path.equals(messages) && body.length() > 0 && firstWasLost.tryComplete(),
        Promise.promise().future());
    await(startOutbox(client).add(board, Outgoing.of("before Dora")));
    await(firstWasLost.future());
    await(client.close());

    Promise<Void> secondWasStored = Promise.promise();
    proxy.hold(
        (path, body) -> {
          if (path.equals(messages) && body.length() > 0) {
            proxy.beforeNextAnswer(path, () -> neverAfter(secondWasStored));
          }
          return false;
        },
        Future.succeededFuture());
    client = start();
    startOutbox(client);
    await(secondWasStored.future());
    await(client.close());
    await(addDora());

    Outbox outbox = startOutbox(ada.start(ada.storage));

    await().until(() -> await(outbox.entries()).isEmpty());
    assertThat(textsAtNode()).hasSize(2);
    assertThat(ada.finds("before")).containsExactly("before Dora");
  }

  private static Future<?> neverAfter(Promise<Void> reached) {
    reached.complete();
    return Promise.promise().future();
  }

  private static Outbox startOutbox(ChatClient client) {
    Outbox outbox = Outbox.create(client, (_, _) -> {});
    await(outbox.start());
    return outbox;
  }
}
