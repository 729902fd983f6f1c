package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An update that the gateway cannot build, or that a webhook refuses, blocks no other.
@Tag("slow")
class BadUpdateTest {

  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> delivered = new LinkedBlockingQueue<>();

  private PrivateNetworkUsers club;
  private ChatClientImpl eve;
  private ChatClientImpl bot;
  private Document root;
  private Secrets secrets;
  private Updates updates;
  private OutgoingWebhook webhook;
  private TelegramApi api;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    eve = club.person("Eve", Role.MEMBER);
    SigningKey key = club.network.addPerson(Role.MEMBER);
    ChatStorageImpl storage = PrivateNetworkUsers.storage();
    bot = club.chat(key, storage);
    await(bot.publishKey());

    root = new Document(storage, storage.document("bot"));
    TelegramIds numbers = new TelegramIds(root, key);
    secrets = new Secrets(root, numbers.of(key.address()));
    updates = new Updates(root);
    TelegramJson json = new TelegramJson(bot, numbers, secrets, club.clock);
    webhook = new OutgoingWebhook(vertx, secrets, updates, json, club.clock);
    SendQueue queue = new SendQueue(bot, root, numbers);
    CommandMenu menu = new CommandMenu(bot, root, json);
    api = new TelegramApi(bot, numbers, secrets, queue, updates, json, menu, webhook);
  }

  @AfterEach
  void stop() {
    await(bot.close());
    await(vertx.close());
    club.close();
  }

  private Hash write(String text) {
    Outgoing message = Outgoing.of(text).withConcern(WriteConcern.COMMITTED);
    Hash id = await(eve.send(new Recipient.Peer(bot.address()), message)).receipt().key();
    Recipient dialog = new Recipient.Peer(eve.address());
    updates.add(await(bot.messages(dialog, MessageFilter.latest(1))).page().messages().getFirst());
    return id;
  }

  /// Writes a message whose stored number cannot be parsed.
  private void writeBadMessage() {
    root.child("message number").child(write("bad")).set("not a number");
  }

  private Object call(String method, JsonObject parameters) throws InterruptedException {
    Parameters given = Parameters.ofResponse("application/json", parameters.toBuffer());
    return api.call(method, given, secrets.token());
  }

  private static String textOf(Object update) {
    return ((JsonObject) update).getJsonObject("message").getString("text");
  }

  /// Starts a program that responds with the status that the text of an update names, or 200.
  private void startWebhook() throws InterruptedException {
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(request ->
                request
                    .body()
                    .onSuccess(body -> {
                      String text = textOf(body.toJsonObject());
                      delivered.add(text);
                      int status = text.matches("[0-9]+") ? Integer.parseInt(text) : 200;
                      request.response().setStatusCode(status).end();
                    }));
    int port = await(server.listen(0, "127.0.0.1")).actualPort();
    call("setWebhook", JsonObject.of("url", "http://127.0.0.1:" + port));
    bot.encrypted().plain().procedures().start(() -> webhook.run(api::call));
  }

  @Test
  void polling_skips_an_update_that_cannot_be_built() throws InterruptedException {
    write("before");
    writeBadMessage();
    write("after");

    JsonArray polled = (JsonArray) call("getUpdates", new JsonObject());

    assertThat(polled.stream().map(BadUpdateTest::textOf)).containsExactly("before", "after");
  }

  @Test
  void a_webhook_skips_an_update_that_cannot_be_built() throws InterruptedException {
    writeBadMessage();
    write("after");

    startWebhook();

    assertThat(Wait.next(delivered)).isEqualTo("after");
  }

  @Test
  void an_update_whose_content_the_webhook_refuses_is_dropped() throws InterruptedException {
    startWebhook();

    for (String text : new String[] {"400", "406", "413", "422", "next"}) {
      write(text);
      assertThat(Wait.next(delivered)).isEqualTo(text);
    }
    assertThat(webhook.info().getString("last_error_message")).contains("422");
  }

  @Test
  void an_update_is_kept_while_the_webhook_denies_access() throws InterruptedException {
    write("403");
    write("next");

    startWebhook();

    assertThat(Wait.next(delivered)).isEqualTo("403");
    assertThat(Wait.next(delivered)).isEqualTo("403");
  }
}
