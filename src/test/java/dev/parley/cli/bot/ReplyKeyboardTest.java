package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.content.Keyboard;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// As in Telegram, deleting a message never brings an earlier reply keyboard back.
@Tag("slow")
class ReplyKeyboardTest {

  private static final JsonObject REMOVAL = JsonObject.of("remove_keyboard", true);

  private final Vertx vertx = Vertx.vertx();

  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl bot;
  private EmbeddedGateway gateway;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.MEMBER);
    SigningKey key = club.network.addPerson(Role.MEMBER);
    ChatStorageImpl storage = PrivateNetworkUsers.storage();
    bot = club.chat(key, storage);
    await(bot.publishKey());
    gateway = new EmbeddedGateway(vertx, bot, storage, key, club.clock);
  }

  @AfterEach
  void stop() {
    await(bot.close());
    await(vertx.close());
    club.close();
  }

  private static JsonObject keyboard(String label) {
    return JsonObject.of("keyboard", JsonArray.of(JsonArray.of(label)));
  }

  private Object call(String method, JsonObject parameters) throws InterruptedException {
    return gateway.call(method, parameters.put("chat_id", ada.address().toString()));
  }

  private int send(String text, JsonObject markup) throws InterruptedException {
    Object sent = call("sendMessage", JsonObject.of("text", text, "reply_markup", markup));
    return ((JsonObject) sent).getInteger("message_id");
  }

  private void delete(int number) throws InterruptedException {
    call("deleteMessage", JsonObject.of("message_id", number));
  }

  /// Waits until Ada has exactly these texts, newest first, each with its buttons.
  private void assertShown(String... texts) {
    await().untilAsserted(() -> assertThat(shown()).containsExactly(texts));
  }

  private List<String> shown() {
    return await(ada.messages(new Recipient.Peer(bot.address()), MessageFilter.latest(50)))
        .page()
        .messages()
        .stream()
        .filter(message -> message.deletedBy() == null)
        .map(ReplyKeyboardTest::describe)
        .toList();
  }

  private static String describe(ChatMessage message) {
    Keyboard keyboard = Keyboard.in(message.content().markup());
    return keyboard == null
        ? message.text()
        : message.text()
            + keyboard.rows().stream().flatMap(List::stream).map(Keyboard.Button::label).toList();
  }

  @Test
  void deleting_a_removal_turns_the_previous_keyboard_into_one() throws InterruptedException {
    send("first", keyboard("A"));
    int second = send("second", keyboard("B"));
    send("plain", new JsonObject());

    delete(send("removal", REMOVAL));
    assertShown("plain", "second[]", "first[A]");

    delete(second);
    assertShown("plain", "first[]");
  }

  @Test
  void deleting_any_other_text_changes_no_keyboard() throws InterruptedException {
    send("first", keyboard("A"));
    int second = send("second", keyboard("B"));
    send("third", keyboard("C"));

    delete(second);
    delete(send("plain", new JsonObject()));

    assertShown("third[C]", "first[A]");
  }
}
