package dev.parley.client.chat;

import static dev.parley.Wait.await;

import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.TestClock;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/// A node with users who chat through it.
final class ChatUsers implements AutoCloseable {

  final Vertx vertx = Vertx.vertx();

  final TestClock clock = new TestClock();
  ClientTestNode node;

  ChatUsers(Path directory) {
    this(directory, Limits.RETENTION);
  }

  ChatUsers(Path directory, Duration retention) {

    this.node = ClientTestNode.keeping(retention, directory.resolve("node"), clock);
  }

  /// A user with a published key and a history.
  final class User {
    final SigningKey key = SigningKey.random();
    final Address address = key.address();
    final Recipient dialog = new Recipient.Peer(address);
    final ChatStorageImpl storage = ChatStorageImpl.inMemory();
    final ChatClientImpl chat;

    User() {
      OwnKeys.create(storage.keys(), new SecureRandom());
      chat = start(storage);
      await(chat.encrypted().keys().status());
    }

    /// The storage of a new device, which has only the secrets that the user has now.
    ChatStorageImpl newStorage() {
      ChatStorageImpl empty = ChatStorageImpl.inMemory();
      empty.keys().update(_ -> storage.keys().read());
      return empty;
    }

    /// Sends entries as another client would.
    void sendsEntries(ChatClientImpl from, Recipient to, MapEntry... entries) {
      Draft draft = Draft.control(ReadMessage.SHARED_SETTINGS, MapEntry.encode(List.of(entries)));
      await(from.encrypted().send(to, draft, WriteConcern.COMMITTED));
    }

    /// Another program of this user.
    ChatClientImpl start(ChatStorageImpl with) {
      return ChatClientImpl.create(vertx, ClientOptions.of(node.url(), key).withClock(clock), with);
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

    /// Sends anything, without the checks of the chat client.
    Hash sends(Recipient to, Content content) {
      return await(chat.encrypted().send(to, content.toDraft(), WriteConcern.COMMITTED))
          .receipt()
          .key();
    }

    /// Another program of this user, which has seen nothing yet.
    ChatClientImpl withoutHistory() {
      return start(TestStorage.withKeys(storage.keys()));
    }

    /// All that the storage has, decrypted.
    String files() {
      return TestStorage.dump(storage);
    }

    List<String> finds(String words) {
      return await(chat.search(words, MessageFilter.latest(50))).messages().stream()
          .map(ChatMessage::text)
          .toList();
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

  /// The events of a client, from when its stream is ready.
  static final class Events {
    private final BlockingQueue<ChatEvent> events = new LinkedBlockingQueue<>();

    final ChatEvent ready;

    Events(ChatClientImpl client) throws InterruptedException {
      this(client, null);
    }

    Events(ChatClientImpl client, String after) throws InterruptedException {
      client.events(after).handler(events::add);
      ready = next();
    }

    ChatEvent next() throws InterruptedException {
      return Wait.next(events);
    }

    <T extends ChatEvent> T next(Class<T> type) throws InterruptedException {
      ChatEvent event = next();
      return type.isInstance(event) ? type.cast(event) : next(type);
    }

    ChatMessage nextMessage() throws InterruptedException {
      return next(ChatEvent.Received.class).message();
    }
  }

  @Override
  public void close() {
    await(vertx.close());
    node.close();
  }
}
