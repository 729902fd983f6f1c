package dev.parley.client.chat;

import static dev.parley.client.TestNode.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.TestNode;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A node with users who chat through it. */
final class Chatters implements AutoCloseable {

  final Vertx vertx = Vertx.vertx();
  private final Path directory;
  TestNode node;

  Chatters(Path directory) {
    this.directory = directory;
    this.node = TestNode.start(directory.resolve("node"));
  }

  /** A user with a published key and a history. */
  final class User {
    final SigningKey key = SigningKey.random();
    final Address address = key.address();
    final Recipient dialog = new Recipient.Peer(address);
    final ChatStorage storage =
        ChatStorage.inMemory()
            .withHistory(LocalHistory.in(directory.resolve(address.toString()), key));
    final ChatClient chat;

    User() {
      OwnKeys.create(storage.keys(), new SecureRandom());
      chat = start(storage);
      await(chat.encrypted().keys().status());
    }

    /** Another program of this user. */
    ChatClient start(ChatStorage with) {
      return ChatClient.create(vertx, ClientOptions.of(node.url(), key), with);
    }

    Hash says(Recipient to, String text) {
      return replies(to, null, text);
    }

    Hash replies(Recipient to, Hash id, String text) {
      return await(
              chat.send(to, Outgoing.of(text).withReplyTo(id).withConcern(WriteConcern.COMMITTED)))
          .receipt()
          .key();
    }

    Recipient createsGroup(User... others) {
      Map<Address, Role> members = new HashMap<>();
      Stream.of(others).forEach(other -> members.put(other.address, Role.MEMBER));
      return new Recipient.Group(
          await(chat.groups().create(ChatKind.GROUP, "Crew", members)).chat());
    }

    List<ChatMessage> reads(Recipient with) {
      return await(chat.messages(with, MessageFilter.latest(50))).page().messages();
    }

    List<Conversation> inbox() {
      return await(chat.conversations(InboxFilter.ALL, 50, null)).page().conversations();
    }
  }

  User user() {
    return new User();
  }

  /** The events of a client, from when its stream is ready. */
  static final class Events {
    private final BlockingQueue<ChatEvent> events = new LinkedBlockingQueue<>();

    final ChatEvent ready;

    Events(ChatClient client) throws InterruptedException {
      client.events().handler(events::add);
      ready = next();
    }

    ChatEvent next() throws InterruptedException {
      return Objects.requireNonNull(events.poll(30, TimeUnit.SECONDS), "no event");
    }

    ChatMessage nextMessage() throws InterruptedException {
      return next() instanceof ChatEvent.Received received ? received.message() : nextMessage();
    }
  }

  @Override
  public void close() {
    await(vertx.close());
    node.close();
  }
}
