package dev.parley.client.network;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.e2ee.TestClock;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.OpSender;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.Consent;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A private network with one node, and users who chat in it. All have one clock.
public final class PrivateNetworkUsers implements AutoCloseable {

  public final TestClock clock = new TestClock();
  public final TestNetwork network;

  private final Vertx vertx = Vertx.vertx();
  private final ParleyClientImpl connections;

  public PrivateNetworkUsers(Path directory) {
    this(directory, options -> options);
  }

  public PrivateNetworkUsers(Path directory, UnaryOperator<NodeOptions> change) {
    network =
        TestNetwork.found(vertx, directory, options -> change.apply(options.withClock(clock)));
    connections = ParleyClientImpl.create(vertx, options(network.root()));
  }

  private ClientOptions options(SigningKey key) {
    return ClientOptions.of(TestNetwork.url(network.first()), key).withClock(clock);
  }

  /// A client at any node of the network.
  public ParleyClientImpl at(Parley node, SigningKey key) {
    return ParleyClientImpl.create(
        vertx, ClientOptions.of(TestNetwork.url(node), key).withClock(clock));
  }

  public ParleyClientImpl root() {
    return connections;
  }

  /// A user who is not in the network.
  public ChatClientImpl stranger() {
    return chat(SigningKey.random());
  }

  /// A user of the network, with a name and a published key.
  public ChatClientImpl person(String name, Role role) {
    ChatClientImpl chat = chat(network.addPerson(role));
    await(chat.encrypted().keys().check());
    await(chat.encrypted().setName(name));
    return chat;
  }

  private ChatClientImpl chat(SigningKey key) {
    return chat(key, storage());
  }

  /// The storage of a new device, with first keys for encrypted messages.
  public static ChatStorageImpl storage() {
    ChatStorageImpl storage = ChatStorageImpl.inMemory();
    OwnKeys.create(storage.keys(), new SecureRandom());
    return storage;
  }

  public ChatClientImpl chat(SigningKey key, ChatStorageImpl storage) {
    return ChatClientImpl.create(vertx, options(key), storage);
  }

  /// New people who join by a link.
  public List<Address> join(JoinLink link, int count) {
    return Stream.generate(SigningKey::random)
        .limit(count)
        .map(key -> {
          await(LinkClient.of(connections.signedBy(key)).join(link));
          return key.address();
        })
        .toList();
  }

  public List<Address> people() {
    return await(NetworkClient.of(connections).colleagues()).stream()
        .map(NetworkMember::address)
        .toList();
  }

  @Override
  public void close() {
    network.close();
    await(vertx.close());
  }

  /// Signs the ops with which the web client moves an account to a new key. The root key makes a
  /// member's link.
  public void succeed(ChatClientImpl old, SigningKey next) {
    boolean isAdmin = await(old.network().get()).isAdmin();
    lockOut(old, next);
    if (!isAdmin) {
      replace(connections, old.address(), next);
    }
  }

  /// Retires a key as the web client does. Only an admin's next key is in the network then.
  public void lockOut(ChatClientImpl old, SigningKey next) {
    for (Conversation group : await(new OwnGroups(old.encrypted().plain()).all())) {
      GroupState state = GroupState.of(await(old.groups().ops(group.chat())));
      if (!state.group().isListed()) {
        if (state.membership(old.address()).isAdmin()) {
          await(old.groups().sender().send(group.chat(), Change.add(next.address(), Role.ADMIN)));
        }
        await(old.groups().leave(group.chat()));
      }
    }
    OpSender roster = old.groups().sender();
    if (await(old.network().get()).isAdmin()) {
      replace(old.encrypted().plain(), old.address(), next);
      await(roster.send(network.id(), Change.add(next.address(), Role.ADMIN)));
    }
    Terms consent = Consent.leaveTerms(network.id(), old.address(), next);
    await(roster.send(network.id(), Change.remove(old.address(), Role.MEMBER).withTerms(consent)));
  }

  /// Lets a key join by an admin's link that replaces another key, which is not removed.
  public void replace(ParleyClientImpl admin, Address old, SigningKey next) {
    ListReader lists = new ListReader(admin);
    Terms terms = Terms.NONE.with(Term.REPLACES, old);
    NewLink made =
        await(
            admin
                .procedures()
                .call(() ->
                    new LinkCreator(admin, lists)
                        .forPerson(lists.requireNetwork(), LinkOptions.PERSON, terms)));
    await(LinkClient.of(connections.signedBy(next)).joinAsSuccessor(made.link()));
  }

  /// Returns a new key that has joined by a replacement link.
  public Address joinAsSuccessor(JoinLink link) {
    SigningKey key = SigningKey.random();
    await(LinkClient.of(connections.signedBy(key)).joinAsSuccessor(link));
    return key.address();
  }
}
