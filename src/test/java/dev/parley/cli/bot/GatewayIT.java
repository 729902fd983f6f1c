package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static dev.parley.cli.bot.RunningBot.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.cli.InProcessCli;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Markup;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.NewKey;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `parley bot` in a private network, as its programs and its people see it.
@Tag("slow")
class GatewayIT {

  @TempDir private Path directory;
  private final List<RunningBot> started = new ArrayList<>();
  private final int port = FreePort.next();
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private Recipient.Group alerts;

  @BeforeEach
  void start() {
    club =
        new PrivateNetworkUsers(
            directory.resolve("nodes"),
            options -> options.withHttp(options.http().listenOn("127.0.0.1", port)));
    ada = club.person("Ada", Role.ADMIN);
    alerts =
        new Recipient.Group(
            await(ada.network().createListed(ChatKind.GROUP, "Alerts", true, false)).chat());
  }

  @AfterEach
  void stop() {
    started.forEach(RunningBot::close);
    club.close();
  }

  private String link() {
    return await(ada.links().forNetwork(new LinkOptions(1, Duration.ofDays(1)))).link().url();
  }

  private RunningBot bot(String name, String link) throws IOException {
    RunningBot bot =
        new RunningBot(
            directory.resolve(name), "--join", link, "--group", "alerts", "--name", name);
    started.add(bot);
    return bot;
  }

  private RunningBot readyBot(String name) throws IOException {
    RunningBot bot = bot(name, link());
    bot.hook("Alerts");
    return bot;
  }

  private InProcessCli.Result command(String name, String... words) {
    Stream<String> start =
        Stream.of("bot", "--key", directory.resolve(name).resolve("bot.json").toString());
    return new InProcessCli().run(Stream.concat(start, Stream.of(words)).toArray(String[]::new));
  }

  private List<ChatMessage> read(ChatClientImpl reader) {
    return await(reader.messages(alerts, MessageFilter.latest(100))).page().messages().stream()
        .sorted()
        .toList();
  }

  private ChatMessage seen(String text) {
    return await()
        .until(
            () -> read(ada).stream().filter(one -> one.text().equals(text)).findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private Hash write(Outgoing message) {
    return await(ada.send(alerts, message.withConcern(WriteConcern.COMMITTED))).receipt().key();
  }

  @Test
  void a_message_to_a_replaced_account_is_forbidden_as_one_to_a_deactivated_user()
      throws IOException {
    RunningBot bot = readyBot("Echo");
    Address mara = club.person("Mara", Role.MEMBER).address();
    bot.call("sendMessage", "chat_id", mara.toString(), "text", "before");

    await(ada.network().replace(mara));

    JsonObject refusal =
        await()
            .until(
                () -> bot.attempt("sendMessage", "chat_id", mara.toString(), "text", "after"),
                response -> !response.getBoolean("ok"));
    assertThat(refusal.getInteger("error_code")).as(refusal.encode()).isEqualTo(403);
  }

  @Test
  void a_bot_that_has_lost_its_key_returns_by_a_replacement_link() throws IOException {
    RunningBot lost = readyBot("Echo");
    lost.call("sendMessage", "chat_id", lost.chatId("Alerts"), "text", "before");
    Address old = seen("before").author();
    String link = await(ada.network().replace(old)).link().url();
    assertThat(await(lost.process.onExit()).exitValue()).isNotZero();
    assertThat(lost.log()).contains("not_invited").doesNotContain("ERROR");

    RunningBot sameKey = new RunningBot(directory.resolve("Echo"), "--join", link, "--replace");
    started.add(sameKey);
    assertThat(await(sameKey.process.onExit()).exitValue()).isNotZero();
    assertThat(sameKey.log()).contains("Join with a new key file");
    RunningBot unasked = bot("new", link);
    assertThat(await(unasked.process.onExit()).exitValue()).isNotZero();
    assertThat(unasked.log()).contains("the lost account Echo (" + old + ")", "--replace");
    RunningBot next = new RunningBot(directory.resolve("new"), "--join", link, "--replace");
    started.add(next);
    next.call("sendMessage", "chat_id", next.chatId("Alerts"), "text", "after");

    Address key = seen("after").author();
    assertThat(await(ada.keyChanges().list())).containsExactly(new NewKey(old, key, ada.address()));
    assertThat(await(ada.names(List.of(key)))).containsValue("Echo");
    assertThat(await(ada.network().listedGroups()))
        .filteredOn(GroupListing::forEveryone)
        .extracting(GroupListing::members)
        .containsExactly(0);
  }

  @Test
  @Tag("smoke")
  void a_program_hears_people_and_answers_them() throws IOException {
    RunningBot bot = readyBot("Echo");
    long chat = bot.chatId("Alerts");

    Hash question = write(Outgoing.of("/start@Echo now "));
    JsonObject heard = bot.nextUpdate().getJsonObject("message");
    assertThat(heard.getString("text")).isEqualTo("/start@Echo now");
    assertThat(heard.getJsonObject("chat"))
        .isEqualTo(JsonObject.of("id", chat, "type", "group", "title", "Alerts"));
    assertThat(heard.getJsonObject("from").getString("first_name")).isEqualTo("Ada");
    assertThat(heard.getJsonArray("entities"))
        .containsExactly(JsonObject.of("type", "bot_command", "offset", 0, "length", 11));

    int number = heard.getInteger("message_id");
    JsonObject sent =
        bot.call(
            "sendMessage",
            "chat_id",
            "" + chat,
            "text",
            "<b>Hi</b>",
            "parse_mode",
            "HTML",
            "reply_to_message_id",
            number);
    ChatMessage answer = seen("*Hi*");
    assertThat(answer.isEncrypted()).isTrue();
    assertThat(answer.quote().id()).isEqualTo(question);
    assertThat(await(ada.bots(List.of(ada.address(), answer.author()))))
        .containsExactly(answer.author());

    bot.call(
        "setMessageReaction",
        "chat_id",
        chat,
        "message_id",
        number,
        "reaction",
        List.of(Map.of("emoji", "👍")));
    bot.call(
        "editMessageText",
        "chat_id",
        chat,
        "message_id",
        sent.getValue("message_id"),
        "text",
        "Hello");
    assertThat(seen("Hello").id()).isEqualTo(answer.id());
    assertThat(seen("/start@Echo now ").reactions().counts()).hasSize(1);
    assertThat(
            bot.attempt("editMessageText", "chat_id", chat, "message_id", number, "text", "x")
                .getString("description"))
        .isEqualTo("Bad Request: message can't be edited");

    await(ada.edit(alerts, question, "never mind", Markup.NONE));
    assertThat(bot.nextUpdate().getJsonObject("edited_message").getString("text"))
        .isEqualTo("never mind");

    write(
        Outgoing.of("mine")
            .withReplyTo(answer.id())
            .withFile(FileUpload.of("a.txt", new byte[] {'A'})));
    JsonObject withFile = bot.nextUpdate().getJsonObject("message");
    assertThat(withFile.getJsonObject("reply_to_message").getValue("message_id"))
        .isEqualTo(sent.getValue("message_id"));
    String fileId = withFile.getJsonObject("document").getString("file_id");
    String path = bot.call("getFile", "file_id", fileId).getString("file_path");
    assertThat(
            request(bot.api() + "/file/bot" + bot.token().replace(":", "%3A") + '/' + path, null)
                .body())
        .isEqualTo("A");
    bot.call("sendDocument", "chat_id", chat, "document", fileId, "caption", "yours");
    assertThat(await(ada.read(seen("yours").downloads().getFirst()))).containsExactly('A');

    JsonObject poll =
        bot.call(
            "sendPoll",
            "chat_id",
            chat,
            "question",
            "Who?",
            "options",
            List.of("I", Map.of("text", "you")));
    await(ada.vote(alerts, seen("Who?\n1. I\n2. you").id(), List.of(1)));
    JsonObject vote = bot.nextUpdate().getJsonObject("poll_answer");
    assertThat(vote.getString("poll_id")).isEqualTo(poll.getJsonObject("poll").getString("id"));
    assertThat(vote.getJsonArray("option_ids")).containsExactly(1);

    bot.call("deleteMessage", "chat_id", chat, "message_id", sent.getValue("message_id"));
    await().until(() -> read(ada).stream().noneMatch(one -> one.text().equals("Hello")));

    write(Outgoing.of("/a ".repeat(1_000)));
    assertThat(bot.nextUpdate().getJsonObject("message").getJsonArray("entities")).hasSize(100);

    Object person = heard.getJsonObject("from").getValue("id");
    bot.call("sendMessage", "chat_id", person, "text", "between us");
    Recipient dialog = new Recipient.Peer(answer.author());
    await()
        .until(() ->
            !await(ada.messages(dialog, MessageFilter.latest(1))).page().messages().isEmpty());
    assertThat(bot.call("getChat", "chat_id", person).getString("first_name")).isEqualTo("Ada");
  }

  @Test
  void a_program_reads_the_current_roles_in_a_chat() throws IOException {
    RunningBot bot = readyBot("Doorman");
    long chat = bot.chatId("Alerts");
    long self = bot.call("getMe").getLong("id");
    Address ben = club.person("Ben", Role.MEMBER).address();

    JsonArray admins = bot.call("getChatAdministrators", "chat_id", chat).getJsonArray("result");
    assertThat(admins).hasSize(1);
    long admin = admins.getJsonObject(0).getJsonObject("user").getLong("id");
    assertThat(status(bot, chat, admin)).isEqualTo("administrator");
    assertThat(status(bot, chat, self)).isEqualTo("member");
    assertThat(status(bot, chat, ben)).isEqualTo("left");
    assertThat(status(bot, admin, admin)).isEqualTo("member");
    assertThat(status(bot, admin, ben)).isEqualTo("left");
    await(ada.groups().add(alerts.chat(), ben, Role.ADMIN));
    await().until(() -> status(bot, chat, ben).equals("administrator"));
    // A node can appoint such a key too.
    Address stranger = club.stranger().address();
    await(ada.groups().add(alerts.chat(), stranger, Role.ADMIN));
    await(ada.groups().remove(alerts.chat(), ben));
    await().until(() -> status(bot, chat, ben).equals("left"));
    assertThat(status(bot, chat, stranger)).isEqualTo("left");

    assertRefused(
        request(bot.url("getChatMember?user_id=7&chat_id=" + chat), null), 400, "user not found");
    assertRefused(
        request(bot.url("getChatAdministrators?chat_id=" + admin), null), 400, "private chat");
  }

  private static String status(RunningBot bot, long chat, Object user) {
    return bot.call("getChatMember", "chat_id", chat, "user_id", user.toString())
        .getString("status");
  }

  @Test
  void a_form_is_intact_if_its_chunks_end_inside_a_line_break() throws IOException {
    RunningBot bot = readyBot("Files");
    String field = "\n--b\r\nContent-Disposition: form-data; name=";

    HttpResponse<String> answer =
        bot.postInChunks(
            "sendDocument",
            field.stripLeading() + "\"chat_id\"\r\n\r\n" + bot.chatId("Alerts") + "\r",
            field + "\"caption\"\r\n\r\nGrüße\r",
            field + "\"document\"; filename=\"ä.txt\"\r\n\r\nA\r",
            "\n--b--\r\n");

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    FileDownload download = seen("Grüße").downloads().getFirst();
    assertThat(download.file().name()).isEqualTo("ä.txt");
    assertThat(await(ada.read(download))).containsExactly('A');
  }

  @Test
  void bad_requests_get_a_clear_refusal_and_no_secret_is_logged() throws IOException {
    RunningBot bot = readyBot("Guard");
    String hook = bot.hook("Alerts");
    String send = bot.url("sendMessage") + "?chat_id=" + bot.chatId("Alerts");
    String[] form = {"Content-Type", "multipart/form-data; boundary=b"};
    String part =
        "--b\r\nContent-Disposition: form-data; name=\"document\"; filename=\"a\"\r\n\r\n";
    String sendFile = send.replace("sendMessage", "sendDocument");

    assertRefused(request(bot.api() + "/bot1:wrong/getMe", null), 401, "the token is wrong");
    assertRefused(
        request(bot.api() + "/bot" + hook.replaceAll(".*/", "") + "/getUpdates", null),
        401,
        "token");
    assertRefused(request(bot.api() + "/file/bot1:wrong/1-0", null), 401, "the token is wrong");
    assertRefused(request(bot.api() + "/hooks/wrong", "x"), 404, "no such webhook");
    assertRefused(request(hook, null), 405, "only POST");
    assertRefused(request(bot.url("sendSticker"), null), 400, "/docs/build/gateway");
    assertRefused(request(hook, "x", "Origin", "https://evil.example"), 403, "web pages");
    assertRefused(
        request(send + "&text=x", null, "Sec-Fetch-Site", "cross-site"), 403, "web pages");
    assertRefused(request(hook, "x".repeat(Body.MAX_TEXT_BYTES + 1)), 413, "1000000");
    assertRefused(
        request(sendFile, part + "x".repeat(25_000_000) + "\r\n--b--\r\n", form), 413, "20000000");
    assertRefused(request(sendFile, part + "\r\n--b--\r\n", form), 400, "empty");
    assertRefused(request(sendFile, "--b\r\nnonsense\r\n\r\nx", form), 400, "Bad Request");
    assertRefused(request(sendFile + "&document=http://127.0.0.1/", null), 400, "fetches no URL");
    assertRefused(
        request(send, "{\"text\":", "Content-Type", "application/json"), 400, "not valid JSON");
    assertRefused(request(send, "{\"text\": \"\\ud800\"}"), 400, "text");
    assertRefused(
        request(send, "parse_mode=HTML&text=<script>x</script>"), 400, "can't parse entities");
    assertRefused(request(bot.url("sendMessage?chat_id=5&text=x"), null), 400, "chat not found");

    assertRefused(request(hook, part, form), 415, "no files");
    assertRefused(request(sendFile, part, form[0], form[1] + "; charset=no"), 400, "charset");
    assertRefused(
        request(hook, "{\"blocks\": [" + "{},".repeat(20_000) + "{}]}"), 400, "too many parts");
    assertThat(request(hook, "still here").body()).isEqualTo("ok");
    Address address = seen("still here").author();
    assertThat(read(ada)).hasSize(1);

    String replaced =
        command("Guard", "new-hook", "alerts").out().replaceAll("(?s)hook=(\\S+).*", "$1");
    String token = command("Guard", "new-token").out().replaceAll("(?s).*token=(\\S+).*", "$1");
    assertRefused(request(hook, "x"), 404, "no such webhook");
    assertRefused(request(bot.url("getMe"), null), 401, "the token is wrong");
    assertThat(request(bot.api() + "/bot" + token + "/getMe", null).statusCode()).isEqualTo(200);
    assertThat(command("Guard", "show").out()).contains(token, replaced);

    await(ada.groups().remove(alerts.chat(), address));
    await().until(() -> request(replaced, "x").statusCode() == 403);
    assertThat(bot.log())
        .doesNotContain("ERROR", token, bot.token(), hook.replaceAll(".*/", ""), replaced);
  }

  private static void assertRefused(HttpResponse<String> answer, int status, String reason) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
    assertThat(answer.body()).contains(reason);
  }

  @Test
  void nothing_is_lost_or_repeated_when_it_is_killed_and_its_node_is_down() throws Exception {
    String link = link();
    RunningBot first = bot("Tough", link);
    String hookPath = URI.create(first.hook("Alerts")).getPath();
    write(Outgoing.of("confirmed"));
    write(Outgoing.of("heard"));
    first.nextUpdate();
    JsonObject heard = first.nextUpdate();
    RunningBot twin = bot("Tough", link);
    assertThat(twin.process.waitFor()).isEqualTo(1);
    assertThat(twin.log()).contains("another `parley bot` runs");
    club.network.stop("first");
    List<String> texts = IntStream.range(0, 20).mapToObj(i -> "alert " + i).toList();
    texts
        .subList(0, 10)
        .forEach(text -> assertThat(request(first.hook("Alerts"), text).body()).isEqualTo("ok"));
    first.close();

    RunningBot second = bot("Tough", link);
    assertThat(second.token()).isEqualTo(first.token());
    assertThat(second.chatId("Alerts")).isEqualTo(first.chatId("Alerts"));
    texts
        .subList(10, 20)
        .forEach(text -> assertThat(request(second.api() + hookPath, text).body()).isEqualTo("ok"));
    club.network.start("first");
    seen("alert 2");
    second.close();
    Hash regretted = write(Outgoing.of("regretted"));
    await(ada.delete(alerts, List.of(regretted)));
    write(Outgoing.of("while it was off"));

    RunningBot third = bot("Tough", link);
    assertThat(third.nextUpdate()).isEqualTo(heard);
    assertThat(third.nextUpdate().getJsonObject("message").getString("text"))
        .isEqualTo("while it was off");
    seen("alert 19");
    assertThat(read(ada))
        .map(ChatMessage::text)
        .filteredOn(text -> text.startsWith("alert"))
        .isEqualTo(texts);
    third.process.destroy();
    assertThat(third.process.waitFor()).isZero();
  }

  @Test
  void a_bot_waits_for_approval_hears_no_bot_and_gives_newcomers_their_history()
      throws IOException {
    RunningBot speaker = readyBot("Speaker");
    RunningBot waiting = bot("Listener", await(ada.links().withApproval()).link().url());
    await().until(() -> waiting.log().contains("waits until an admin approves"));
    Address address = await(ada.network().get()).waiting().getFirst();
    assertThat(await(ada.network().names(List.of(address)))).containsValue("Listener");
    assertThat(waiting.output()).isEmpty();
    await(ada.network().approve(address));
    waiting.hook("Alerts");
    await(ada.groups().create(ChatKind.GROUP, "Alerts", Map.of(address, Role.MEMBER)));
    await().until(() -> waiting.output().contains("added_by=others title=\"Alerts\""));
    assertThat(waiting.output()).containsOnlyOnce("added_by");

    request(speaker.hook("Alerts"), "of a bot");
    seen("of a bot");
    write(Outgoing.of("of a person"));
    assertThat(waiting.nextUpdate().getJsonObject("message").getString("text"))
        .isEqualTo("of a person");

    await(ada.close());
    ChatClientImpl mara = club.person("Mara", Role.MEMBER);
    await(mara.network().joinListed(alerts.chat()));
    await()
        .untilAsserted(() ->
            assertThat(read(mara))
                .map(ChatMessage::text)
                .containsExactly("of a bot", "of a person"));
  }
}
