package dev.parley.host;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.protocol.Role.MEMBER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.groups.Change;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.protocol.Address;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The clients with which the application reads and writes as its users.
@Tag("slow")
class ChatAsTest {

  @AutoClose private TestHost test;
  private ChatHost host;

  @BeforeEach
  void start(@TempDir Path data) {
    test = new TestHost(data);
    host = test.host;
    test.put("anna", "ben", "cleo");
  }

  private static List<String> export(ChatClient client) {
    return await(client.allConversations(10).collect(Collectors.toList())).stream()
        .flatMap(chat ->
            await(
                client
                    .allMessages(chat.recipient(), MessageFilter.latest(10))
                    .collect(Collectors.toList()))
                .stream())
        .map(ChatMessage::text)
        .toList();
  }

  @Test
  void users_write_and_read_in_groups_and_dialogs() {
    Recipient group = new Recipient.Group(test.group(Map.of("anna", MEMBER, "ben", MEMBER)));
    ChatClient anna = await(host.chatAs("anna"));
    await(anna.send(group, "in the group"));
    await(anna.send(test.peer("ben"), "in the dialog"));
    await(anna.close());

    assertThat(export(await(host.chatAs("ben"))))
        .containsExactlyInAnyOrder("in the group", "in the dialog");
    assertThat(await(host.unread("ben"))).isEqualTo(2);
  }

  @Test
  void reading_writes_no_record() {
    Recipient group = new Recipient.Group(test.group(Map.of("anna", MEMBER, "ben", MEMBER)));
    await(test.device("ben").send(test.peer("anna"), "in the dialog"));
    await(test.device("anna").send(test.peer("ben"), "an answer"));
    await(test.device("ben").send(group, "in the group"));
    // An add without a grant leaves Cleo without the key, so she requests it.
    await(
        test.application()
            .groups()
            .sender()
            .send(group.chat(host.address("cleo")), Change.add(host.address("cleo"), MEMBER)));
    ChatClientImpl cleo = test.device("cleo");
    await(cleo.messages(group, MessageFilter.latest(10)));
    assertThat(await(cleo.encrypted().flushKeyExchange())).containsExactly(group);
    await(cleo.close());
    Map<Address, Long> before = storedBytes();

    for (String id : List.of("anna", "ben", "cleo")) {
      ChatClient client = await(host.chatAs(id));
      export(client);
      await(client.fetchAll());
      Promise<ChatEvent> ready = Promise.promise();
      client.events().handler(ready::tryComplete);
      await(ready.future());
      await(client.close());
    }

    assertThat(storedBytes()).isEqualTo(before);
  }

  private Map<Address, Long> storedBytes() {
    ReaderClient reader = new ReaderClient(test.vertx, Addresses.of(test.node.peerId()), 10);
    return Stream.of("anna", "ben", "cleo")
        .map(host::address)
        .collect(Collectors.toMap(user -> user, user -> await(reader.storedBy(user))));
  }

  @Test
  void the_unread_count_of_a_chat_leaves_out_blocked_people() {
    Recipient group = new Recipient.Group(test.group(Map.of("anna", MEMBER, "ben", MEMBER)));
    await(host.chat().send(group, "a notice"));
    await(test.device("ben").send(group, "by Ben"));
    await(await(host.chatAs("anna")).block(host.address("ben")));

    ChatClient anna = await(host.chatAs("anna"));

    assertThat(await(anna.conversations(10, null)).page().conversations())
        .singleElement()
        .returns(1, Conversation::unread);
  }

  @Test
  void an_unknown_or_removed_user_has_no_client() {
    await(host.remove("ben", false));

    assertThat((RefusedException) failure(host.chatAs("a typo")))
        .returns(RefusedException.Reason.NOT_FOUND, RefusedException::reason);
    assertThat((RefusedException) failure(host.chatAs("ben")))
        .returns(RefusedException.Reason.NOT_ALLOWED, RefusedException::reason);
  }

  @Test
  void an_identity_without_a_key_is_repaired_only_by_a_put() {
    await(
        test.client("anna")
            .putIdentity(IdentityBlob.EMPTY.withName("Anna").encode(), System.currentTimeMillis()));

    assertThat(failure(host.chatAs("anna"))).isInstanceOf(MissingKeysException.class);

    test.put("anna");
    assertThat(export(await(host.chatAs("anna")))).isEmpty();
  }

  @Test
  void closing_a_client_leaves_the_host_working() {
    await(await(host.chatAs("anna")).close());

    await(host.chat().send(test.peer("anna"), "still there"));

    assertThat(await(host.unread("anna"))).isEqualTo(1);
  }
}
