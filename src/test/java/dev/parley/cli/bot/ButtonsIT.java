package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.Account;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Keyboard;
import dev.parley.client.content.Markup;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keyboards, presses and `setWebhook`, with a gateway in its own process.
@Tag("slow")
class ButtonsIT {

  private static final String SECRET_HEADER = "X-Telegram-Bot-Api-Secret-Token";

  @TempDir private Path directory;
  private final List<AutoCloseable> started = new ArrayList<>();
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private Recipient.Group boats;
  private String link;
  private RunningBot bot;
  private long chat;

  /// The requests that the program's server has got, as its secret and its update.
  private final List<Map.Entry<String, JsonObject>> delivered = new CopyOnWriteArrayList<>();

  private volatile Consumer<HttpServerResponse> respond = HttpServerResponse::end;

  @BeforeEach
  void start() throws IOException {
    club = new PrivateNetworkUsers(directory.resolve("nodes"), options -> options);
    started.add(club);
    ada = club.person("Ada", Role.ADMIN);
    boats =
        new Recipient.Group(
            await(ada.network().createListed(ChatKind.GROUP, "Boats", true, false)).chat());
    link = await(ada.links().forNetwork(new LinkOptions(1, Duration.ofDays(1)))).link().url();
    startBot();
    chat = bot.chatId("Boats");
  }

  private void startBot() throws IOException {
    bot = new RunningBot(directory.resolve("bot"), "--join", link, "--group", "boats");
    started.add(bot);
  }

  @AfterEach
  void stop() throws Exception {
    Collections.reverse(started);
    for (AutoCloseable one : started) {
      one.close();
    }
  }

  private static JsonObject buttons(String... data) {
    List<JsonObject> row =
        Stream.of(data)
            .map(one -> JsonObject.of("text", "Take " + one, "callback_data", one))
            .toList();
    return JsonObject.of("inline_keyboard", JsonArray.of(new JsonArray(row)));
  }

  private int offer(String text, String... data) {
    return bot.call("sendMessage", "chat_id", chat, "text", text, "reply_markup", buttons(data))
        .getInteger("message_id");
  }

  private ChatMessage seen(Predicate<ChatMessage> wanted) {
    return await()
        .until(
            () ->
                await(ada.messages(boats, MessageFilter.latest(100))).page().messages().stream()
                    .filter(wanted)
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private ChatMessage seen(String text) {
    return seen(message -> message.text().equals(text));
  }

  private Receipt press(ChatClientImpl user, ChatMessage message, String data) {
    JsonObject content = JsonObject.of("target", message.id().toHex(), "data", data);
    return user.encrypted()
        .ephemeral()
        .send(boats, message.author(), Press.TYPE, content, Updates.LIFETIME);
  }

  private String nextData() {
    return bot.nextUpdate().getJsonObject("callback_query").getString("data");
  }

  private List<Message> addressed(ChatClientImpl reader, Address to) {
    return await(
            reader.encrypted().plain().recordPage(boats, MessageFilter.latest(100).addressedTo(to)))
        .records()
        .stream()
        .filter(record -> record.directive().isEphemeral())
        .toList();
  }

  private ChatClientImpl member(String name) {
    ChatClientImpl user = club.person(name, Role.MEMBER);
    await(user.network().joinListed(boats.chat()));
    return user;
  }

  @Test
  void each_press_is_one_update_and_only_its_author_can_read_the_answer() {
    ChatClientImpl ben = member("Ben");
    int number = offer("Which boat?", "eight", "double");
    ChatMessage message = seen("Which boat?");
    assertThat(ContentText.notes(message, Instant::toString))
        .containsExactly("(buttons: [Take eight] [Take double])");

    Receipt first = press(ada, message, "double");
    press(ada, message, "double");

    JsonObject query = bot.nextUpdate().getJsonObject("callback_query");
    assertThat(query.getString("data")).isEqualTo("double");
    assertThat(query.getJsonObject("from").getString("first_name")).isEqualTo("Ada");
    assertThat(query.getJsonObject("message").getInteger("message_id")).isEqualTo(number);
    assertThat(query.getJsonObject("message").getJsonObject("reply_markup"))
        .isEqualTo(buttons("eight", "double"));
    assertThat(bot.nextUpdate().getJsonObject("callback_query").getString("id"))
        .isNotEqualTo(query.getString("id"));

    bot.call("answerCallbackQuery", "callback_query_id", query.getString("id"), "text", "Booked");
    Message answer =
        await().until(() -> addressed(ben, ada.address()), all -> !all.isEmpty()).getFirst();
    assertThat(ben.encrypted().ephemeral().open(answer)).isEmpty();
    assertThat(ada.encrypted().ephemeral().open(answer))
        .contains(JsonObject.of("press", first.key().toHex(), "text", "Booked", "alert", false));
  }

  @Test
  void a_member_can_neither_invent_data_nor_copy_the_press_of_another() {
    ChatClientImpl ben = member("Ben");
    offer("Which boat?", "eight", "end");
    offer("Admins only", "sell");
    ChatMessage message = seen("Which boat?");
    press(ada, message, "eight");
    assertThat(nextData()).isEqualTo("eight");
    Message copied = addressed(ben, message.author()).getFirst();
    Keyboard own =
        new Keyboard(
            Keyboard.Kind.INLINE, List.of(List.of(new Keyboard.Button("Mine", "mine", null))));
    Draft lure = Content.Text.of("Lure").withMarkup(Keyboard.set(Markup.NONE, own)).toDraft();
    Hash lureId = await(ben.encrypted().send(boats, lure, WriteConcern.COMMITTED)).receipt().key();
    assertThat(bot.nextUpdate().getJsonObject("message").fieldNames())
        .doesNotContain("reply_markup");

    press(ben, message, "invented");
    press(ben, message, "sell");
    await(ben.encrypted().plain().send(boats, Draft.of(copied), WriteConcern.COMMITTED));
    for (JsonObject content :
        List.of(
            JsonObject.of("target", lureId.toHex(), "data", "mine"), JsonObject.of("target", 1))) {
      ben.encrypted()
          .ephemeral()
          .send(boats, message.author(), Press.TYPE, content, Updates.LIFETIME);
    }
    press(ben, message, "end");

    assertThat(nextData()).isEqualTo("end");
  }

  @Test
  void an_edit_replaces_the_keyboard_and_a_press_that_crosses_it_still_counts() {
    int number = offer("Which boat?", "eight");
    ChatMessage message = seen("Which boat?");

    JsonObject edited =
        bot.call(
            "editMessageReplyMarkup",
            "chat_id",
            chat,
            "message_id",
            number,
            "reply_markup",
            buttons("four"));
    assertThat(edited.getString("text")).isEqualTo("Which boat?");
    ChatMessage changed = seen(one -> one.editedAt() != null);
    assertThat(changed.text()).isEqualTo("Which boat?");
    assertThat(Keyboard.in(changed.content().markup()).callbackData()).containsExactly("four");

    bot.call("editMessageCaption", "chat_id", chat, "message_id", number, "caption", "Closing");
    seen("Closing");
    bot.call("editMessageText", "chat_id", chat, "message_id", number, "text", "Closed");
    assertThat(Keyboard.in(seen("Closed").content().markup())).isNull();
    press(ada, message, "eight");
    press(ada, message, "four");
    assertThat(List.of(nextData(), nextData())).containsExactly("eight", "four");
  }

  @Test
  void a_press_has_the_text_as_it_is_shown() {
    bot.call(
        "sendMessage",
        "chat_id",
        chat,
        "text",
        "<b>Crew</b>",
        "parse_mode",
        "HTML",
        "reply_markup",
        buttons("in"));

    press(ada, seen(one -> one.text().contains("Crew")), "in");

    JsonObject message = bot.nextUpdate().getJsonObject("callback_query").getJsonObject("message");
    assertThat(message.getString("text")).isEqualTo("Crew");
  }

  @Test
  void a_forwarded_text_has_no_keyboard() {
    offer("Which boat?", "eight");

    await(ada.forward(boats, seen("Which boat?").id(), boats));

    assertThat(Keyboard.in(seen(ChatMessage::own).content().markup())).isNull();
  }

  @Test
  void presses_outlast_a_kill_of_the_gateway_with_their_update_ids() throws IOException {
    offer("Which boat?", "before", "during", "after");
    ChatMessage message = seen("Which boat?");
    press(ada, message, "before");
    JsonObject unconfirmed = bot.nextUpdate();

    bot.close();
    press(ada, message, "during");
    startBot();

    assertThat(bot.nextUpdate()).isEqualTo(unconfirmed);
    assertThat(nextData()).isEqualTo("during");
    press(ada, message, "after");
    assertThat(nextData()).isEqualTo("after");
  }

  @Test
  void a_press_is_found_when_the_node_no_longer_knows_the_cursor() throws IOException {
    offer("Which boat?", "eight");
    ChatMessage message = seen("Which boat?");
    bot.close();
    press(ada, message, "eight");
    Path key = directory.resolve("bot/bot.json");
    Account account =
        Account.open(
            key, Files.readString(key.resolveSibling("bot.json.passphrase")).strip()::toCharArray);
    Document.rootIn(ChatStorageImpl.of(account.storage())).child("cursor").set("unknown");

    startBot();

    assertThat(nextData()).isEqualTo("eight");
  }

  @Test
  void a_press_in_a_group_that_the_bot_can_no_longer_read_does_not_stop_the_gateway()
      throws Exception {
    offer("Which boat?", "eight");
    ChatMessage message = seen("Which boat?");

    bot.signal("STOP");
    await(ada.groups().setTitle(boats.chat(), "Ships"));
    press(ada, message, "eight");
    await(ada.groups().remove(boats.chat(), message.author()));
    bot.signal("CONT");

    await(ada.send(new Recipient.Peer(message.author()), Outgoing.of("Still there?")));
    await().until(() -> bot.nextUpdate().encode().contains("Still there?"));
  }

  @Test
  void unsupported_buttons_are_refused_and_presentation_is_ignored() {
    Map<String, String> refusals =
        Map.of(
            "{\"inline_keyboard\":[[{\"text\":\"Pay\",\"pay\":true}]]}",
                "unsupported button type pay",
            "{\"keyboard\":[[{\"text\":\"Here\",\"request_location\":true}]]}",
                "unsupported button type request_location",
            "{\"inline_keyboard\":[[{\"text\":\"Go\",\"url\":\"tg://x\"}]]}",
                "must begin with https://",
            "{\"inline_keyboard\":[[null]]}", "label must have 1 to",
            "{\"inline_keyboard\":[1]}", "must be a JSON array");
    refusals.forEach((markup, reason) ->
        assertThat(
                bot.attempt("sendMessage", "chat_id", chat, "text", "no", "reply_markup", markup)
                    .getString("description"))
            .startsWith("Bad Request")
            .contains(reason));

    bot.call(
        "sendMessage",
        "chat_id",
        chat,
        "text",
        "yes",
        "disable_notification",
        true,
        "reply_markup",
        "{\"force_reply\":true}");
    seen("yes");
  }

  @Test
  void commands_are_published_unless_their_scope_is_narrower_than_a_chat() {
    JsonArray commands =
        JsonArray.of(JsonObject.of("command", "book", "description", "Book a boat"));
    JsonArray forAdmins = JsonArray.of(JsonObject.of("command", "sell", "description", "Sell it"));

    bot.call("setMyCommands", "commands", commands);
    bot.call(
        "setMyCommands",
        "commands",
        forAdmins,
        "scope",
        JsonObject.of("type", "all_chat_administrators"));

    assertThat(bot.call("getMyCommands").getJsonArray("result")).isEqualTo(commands);
    assertThat(
            bot.attempt(
                    "setMyCommands",
                    "commands",
                    List.of(Map.of("command", "a b", "description", "c")))
                .getInteger("error_code"))
        .isEqualTo(400);
    bot.call("deleteMyCommands");
    assertThat(bot.call("getMyCommands").getJsonArray("result")).isEmpty();
  }

  private String startProgram() {
    Vertx vertx = Vertx.vertx();
    started.add(() -> await(vertx.close()));
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(request ->
                request
                    .body()
                    .onSuccess(body -> {
                      Consumer<HttpServerResponse> now = respond;
                      delivered.add(
                          Map.entry(
                              request.path() + " " + request.getHeader(SECRET_HEADER),
                              body.toJsonObject()));
                      now.accept(request.response());
                    }));
    return "http://127.0.0.1:" + await(server.listen(0, "127.0.0.1")).actualPort() + "/updates";
  }

  private void write(String text) {
    await(ada.send(boats, Outgoing.of(text).withConcern(WriteConcern.COMMITTED)));
  }

  private List<String> deliveredTexts() {
    return delivered.stream()
        .map(one -> one.getValue().getJsonObject("message").getString("text"))
        .toList();
  }

  @Test
  void a_webhook_gets_the_updates_in_order_across_failures_and_a_kill() throws IOException {
    String url = startProgram();
    respond = response -> response.setStatusCode(307).putHeader("Location", "/elsewhere").end();
    bot.call("setWebhook", "url", url, "secret_token", "s3cret");
    write("first");
    write("second");

    await()
        .until(() ->
            delivered.size() >= 2
                && bot.call("getWebhookInfo").getInteger("pending_update_count") == 2);
    assertThat(bot.call("getWebhookInfo").getString("last_error_message")).contains("307");
    assertThat(bot.attempt("getUpdates").getInteger("error_code")).isEqualTo(409);
    assertThat(bot.log()).contains("webhook is delayed").doesNotContain("/updates");
    bot.close();
    assertThat(delivered).containsOnly(delivered.getFirst());
    JsonObject first = delivered.getFirst().getValue();

    delivered.clear();
    respond = HttpServerResponse::end;
    startBot();

    await().untilAsserted(() -> assertThat(deliveredTexts()).containsExactly("first", "second"));
    assertThat(delivered.getFirst()).isEqualTo(Map.entry("/updates s3cret", first));
  }

  @Test
  void an_update_on_which_the_program_always_fails_does_not_block_the_later_ones() {
    respond =
        response -> response.setStatusCode(deliveredTexts().contains("next") ? 200 : 500).end();
    bot.call("setWebhook", "url", startProgram());

    write("poison");
    write("next");

    await().until(() -> deliveredTexts().contains("next"));
    assertThat(deliveredTexts()).filteredOn("poison"::equals).hasSize(7);
    assertThat(bot.log()).contains("was dropped");
  }

  @Test
  void the_response_of_a_webhook_may_be_a_call() {
    bot.call("setWebhook", "url", startProgram());
    JsonObject call = JsonObject.of("method", "sendMessage", "chat_id", chat, "text", "as JSON");
    respond = response -> response.putHeader("Content-Type", "application/json").end(call.encode());
    write("first");
    seen("as JSON");

    StringBuilder form = new StringBuilder();
    call.copy()
        .put("text", "as a form")
        .forEach(field ->
            form.append(
                "--b\r\nContent-Disposition: form-data; name=\""
                    + field.getKey()
                    + "\"\r\n\r\n"
                    + field.getValue()
                    + "\r\n"));
    respond =
        response ->
            response
                .putHeader("Content-Type", "multipart/form-data; boundary=b")
                .end(form + "--b--\r\n");
    write("second");
    seen("as a form");
  }

  @Test
  void a_public_webhook_needs_https_and_a_new_token_deletes_any() {
    for (String url :
        List.of(
            "http://192.0.2.1/",
            "http://169.254.169.254/",
            "http://[2001:db8::1]/",
            "ftp://127.0.0.1/")) {
      assertThat(bot.attempt("setWebhook", "url", url).getString("description"))
          .as(url)
          .contains("bad webhook");
    }
    for (String url :
        List.of("https://192.0.2.1/", "http://10.0.0.1/", "http://[fd00::1]/", startProgram())) {
      bot.call("setWebhook", "url", url);
    }

    String key = directory.resolve("bot/bot.json").toString();
    String token =
        new InProcessCli().run("bot", "--key", key, "new-token").out().split("token=")[1].strip();
    write("secret");

    String api = bot.api() + "/bot" + token;
    assertThat(RunningBot.request(api + "/getWebhookInfo", null).body()).contains("\"url\":\"\"");
    await()
        .untilAsserted(() ->
            assertThat(RunningBot.request(api + "/getUpdates", null).body()).contains("secret"));
    assertThat(delivered).isEmpty();
  }
}
