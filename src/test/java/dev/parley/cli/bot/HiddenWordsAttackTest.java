package dev.parley.cli.bot;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.content.Cards;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member tries to give a bot commands that the web client shows to nobody.
@Tag("slow")
class HiddenWordsAttackTest {

  private final Vertx vertx = Vertx.vertx();

  private PrivateNetworkUsers club;
  private ChatClientImpl eve;
  private ChatClientImpl bot;
  private EmbeddedGateway gateway;

  @BeforeEach
  void start(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    eve = club.person("Eve", Role.MEMBER);
    SigningKey key = club.network.addPerson(Role.MEMBER);
    ChatStorageImpl storage = PrivateNetworkUsers.storage();
    bot = club.chat(key, storage);
    await(bot.publishKey());
    gateway = new EmbeddedGateway(vertx, bot, storage, key, club.clock);
    AtomicBoolean isReady = new AtomicBoolean();
    bot.events()
        .handler(event -> {
          gateway.add(event);
          if (event instanceof ChatEvent.Other it && it.event() instanceof LiveEvent.Ready) {
            isReady.set(true);
          }
        });
    await().untilTrue(isReady);
  }

  @AfterEach
  void stop() {
    await(bot.close());
    await(vertx.close());
    club.close();
  }

  private Hash send(Content content) {
    Recipient dialog = new Recipient.Peer(bot.address());
    return await(eve.encrypted().send(dialog, content.toDraft(), WriteConcern.COMMITTED))
        .receipt()
        .key();
  }

  /// Returns the updates up to that of a last text, without it.
  private List<JsonObject> updates() {
    send(Content.Text.of("The end"));
    List<JsonObject> all = new ArrayList<>();
    await().until(() -> all.addAll(gateway.poll()) && all.toString().contains("The end"));
    return all.subList(0, all.size() - 1);
  }

  private List<Content> cards() {
    return List.of(Cards.call("/pay 100"), Cards.event("📅 Training\n/pay 200"));
  }

  @Test
  void calls_and_events_and_their_edits_cause_no_update() {
    cards().forEach(card -> send(Content.Edit.of(send(card), "/pay 400", Markup.NONE)));

    assertThat(updates()).isEmpty();
  }

  @Test
  void a_reply_quotes_no_words_of_a_call_or_an_event() {
    cards().forEach(card -> send(Content.Text.of("/approve").withReplyTo(send(card))));

    assertThat(updates())
        .map(update -> update.getJsonObject("message").getJsonObject("reply_to_message"))
        .hasSize(2)
        .allSatisfy(quoted ->
            assertThat(quoted.fieldNames()).containsExactly("message_id", "date", "chat", "from"));
  }

  @Test
  void a_poll_arrives_as_its_text_and_its_edit_causes_no_update() {
    Hash poll = send(Content.Text.of(Poll.of("Boat?", List.of("Eight", "Double"))));
    send(Content.Edit.of(poll, "/pay 100", Markup.NONE));

    assertThat(updates())
        .map(update -> update.getJsonObject("message").getString("text"))
        .containsExactly("Boat?\n1. Eight\n2. Double");
  }
}
