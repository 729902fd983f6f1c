package dev.parley.cli.bot;

import static java.util.Objects.requireNonNull;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// The gateway without its HTTP server, on a client of the test. The methods block.
public final class EmbeddedGateway {

  private final Queue<ChatEvent> events = new ConcurrentLinkedQueue<>();
  private final TelegramIds numbers;
  private final Secrets secrets;
  private final Receiver receiver;
  private final TelegramJson json;
  private final TelegramApi api;
  private final Address self;
  private long offset;

  public EmbeddedGateway(
      Vertx vertx,
      ChatClientImpl client,
      ChatStorageImpl storage,
      SigningKey key,
      InstantSource clock) {
    self = key.address();
    Document root = Document.rootIn(storage);
    numbers = new TelegramIds(root, key);
    secrets = new Secrets(root, numbers.of(key.address()));
    Updates updates = new Updates(root);
    receiver = new Receiver(client, root, secrets, updates, clock);
    json = new TelegramJson(client, numbers, secrets, clock);
    OutgoingWebhook webhook = new OutgoingWebhook(vertx, secrets, updates, json, clock);
    SendQueue queue = new SendQueue(client, root, numbers);
    CommandMenu menu = new CommandMenu(client, root, json);
    api = new TelegramApi(client, numbers, secrets, queue, updates, json, menu, webhook);
  }

  /// Takes an event of the client, without blocking. The next [#poll] handles it.
  public void add(ChatEvent event) {
    events.add(event);
  }

  /// Returns the updates that the bot's program has not got yet.
  public List<JsonObject> poll() throws InterruptedException {
    while (!events.isEmpty()) {
      receiver.handle(events.remove());
    }
    List<JsonObject> all = new ArrayList<>();
    while (true) {
      JsonArray batch = (JsonArray) call("getUpdates", JsonObject.of("offset", offset));
      if (batch.isEmpty()) {
        return all;
      }
      batch.forEach(update -> all.add((JsonObject) update));
      offset = all.getLast().getLong("update_id") + 1;
    }
  }

  public Object call(String method, JsonObject parameters) throws InterruptedException {
    Parameters given = Parameters.ofResponse("application/json", parameters.toBuffer());
    return api.call(method, given, secrets.token());
  }

  /// Polls, and returns each Message object of the updates, with the ids of its record, its chat
  /// and its author, and the bot's username.
  public List<JsonObject> pollMessages() throws InterruptedException {
    return poll().stream()
        .flatMap(update -> Stream.of("message", "edited_message").map(update::getJsonObject))
        .filter(Objects::nonNull)
        .flatMap(message -> Stream.of(message, message.getJsonObject("reply_to_message")))
        .filter(Objects::nonNull)
        .map(this::identified)
        .toList();
  }

  private JsonObject identified(JsonObject message) {
    TelegramIds.Target target = numbers.message(message.getLong("message_id")).orElseThrow();
    Recipient author = numbers.chat(message.getJsonObject("from").getLong("id")).orElseThrow();
    return message
        .put("id", requireNonNull(target.id()).toHex())
        .put("chatId", target.chat().chat(self).toHex())
        .put("author", ((Recipient.Peer) author).address().toString())
        .put("username", json.username());
  }
}
