package dev.parley.client.e2ee;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.content.Draft;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A device of a user that waits for each answer.
record TestDevice(SigningKey key, DeviceStore store, EncryptedClient client) {

  /// The first device of a new user.
  static TestDevice create(URI node, InstantSource clock) {
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, new SecureRandom());
    return of(node, clock, SigningKey.random(), store);
  }

  /// The same with a published key.
  static TestDevice published(URI node, InstantSource clock) {
    TestDevice device = create(node, clock);
    device.check();
    return device;
  }

  /// Another run of the program on this device.
  TestDevice restarted(URI node, InstantSource clock) {
    return of(node, clock, key, store);
  }

  Hash createsGroup(boolean history, TestDevice... others) {
    Map<Address, Role> members = new HashMap<>();
    Stream.of(others).forEach(other -> members.put(other.address(), Role.MEMBER));
    return await(groups().create(ChatKind.GROUP, "Tea", members, history)).chat();
  }

  JoinLink link(Hash group) {
    return await(LinkClient.of(client.plain()).forGroup(group, LinkOptions.GROUP.withUses(200)))
        .link();
  }

  void joins(JoinLink link) {
    await(LinkClient.of(client.plain()).join(link));
  }

  /// Reads a group as a command does, which asks and answers before it ends.
  List<String> visits(Hash group) {
    List<String> texts = texts(group);
    await(client.flushKeyExchange());
    return texts;
  }

  /// Accepts a group.
  TestDevice accepts(Hash group) {
    await(client.plain().markRead(new Recipient.Group(group), Hlc.of(client.plain().nowMs(), 0)));
    return this;
  }

  /// The group as this user sees it now.
  Audience audience(Hash group) {
    List<MemberOp> ops = await(groups().ops(group));
    return Audience.ofGroup(group, ops, GroupState.of(ops), Roster.NONE);
  }

  /// Grants keys without any check.
  void grants(Hash group, List<Hash> seen, List<ChatKey> keys, TestDevice... readers) {
    Map<Address, Bytes> publicKeys = new HashMap<>();
    Stream.of(readers)
        .forEach(reader ->
            publicKeys.put(
                reader.address(), new Device(reader.store).state().secret().publicKey()));
    post(group, new KeyGrant(seen, keys).seal(group, address(), publicKeys).orElseThrow());
  }

  /// The ids of the keys that the messages of a group name, newest first.
  List<Hash> keyIds(Hash group) {
    return records(group, null).stream()
        .flatMap(record -> SealedControl.of(record).stream())
        .map(SealedControl::keyId)
        .distinct()
        .toList();
  }

  static TestDevice of(URI node, InstantSource clock, SigningKey key, DeviceStore store) {
    ClientOptions options = ClientOptions.of(node, key).withClock(clock);
    return new TestDevice(
        key, store, EncryptedClient.of(ParleyClientImpl.blocking(options), store));
  }

  Address address() {
    return key.address();
  }

  Recipient recipient() {
    return new Recipient.Peer(address());
  }

  KeyStatus check() {
    return await(client.keys().check());
  }

  Sent send(Recipient to, String text) {
    return await(client.send(to, Draft.text(text), WriteConcern.COMMITTED));
  }

  Sent sendUnencrypted(Recipient to, String text) {
    return await(client.sendUnencrypted(to, Draft.text(text), WriteConcern.COMMITTED, _ -> {}));
  }

  GroupClientImpl groups() {
    return client.plain().groups();
  }

  /// Posts anything as it is.
  void post(Hash group, Draft draft) {
    await(client.plain().send(new Recipient.Group(group), draft, WriteConcern.ACCEPTED));
  }

  /// The records of a group, newest first: those addressed to a user, or with null all others.
  List<Message> records(Hash group, Address addressee) {
    List<Message> all = new ArrayList<>();
    for (MessageFilter filter = MessageFilter.latest(500).addressedTo(addressee);
        filter != null; ) {
      MessagePageImpl page = await(client.plain().recordPage(new Recipient.Group(group), filter));
      all.addAll(page.records());
      filter = page.next() == null ? null : filter.next(page.next());
    }
    return all;
  }

  /// The texts of a group that this user can open with every record, and every key that ever
  /// reached the user.
  List<String> canOpen(Hash group, TestDevice member) {
    List<ChatKey> keys = new ArrayList<>();
    new Keyrings(store).get(group).keys.values().forEach(stored -> keys.add(stored.key));
    UserSecret secret = new Device(store).state().secret();
    for (Message grant : member.records(group, address())) {
      KeyGrant.open(group, grant.author(), Draft.of(grant), address(), secret)
          .ifPresent(opened -> keys.addAll(opened.keys()));
    }
    List<String> texts = new ArrayList<>();
    for (Message record : member.records(group, null)) {
      SealedControl.of(record)
          .ifPresent(control ->
              keys.stream()
                  .filter(one -> one.id(group).equals(control.keyId()))
                  .findAny()
                  .ifPresent(
                      one -> texts.addFirst(control.open(one, group, record.author()).text())));
    }
    return texts;
  }

  Sent send(Hash group, String text) {
    return send(new Recipient.Group(group), text);
  }

  /// Gets the event of the last change to a group.
  void seesChange(Hash group) {
    List<MemberOp> ops = await(client.plain().groups().ops(group));
    await(client.note(new GroupChangeImpl("", ops.getLast(), Role.MEMBER)));
  }

  /// All messages of a chat, the oldest first.
  List<ReadMessage> read(Recipient with) {
    return Decrypted.latest(client, with, 500).reversed();
  }

  /// What the messages say, or in brackets why they cannot be opened.
  List<String> texts(Recipient with) {
    return read(with).stream()
        .filter(read -> !read.isSilent())
        .map(read ->
            read.protection() instanceof Protection.Unreadable unreadable
                ? "[" + unreadable.reason() + "]"
                : read.message().text())
        .toList();
  }

  List<String> texts(Hash group) {
    return texts(new Recipient.Group(group));
  }

  /// The list of conversations of a program that has just started with these keys.
  public List<Conversation> inbox() {
    ChatClientImpl chat = ChatClientImpl.of(client.plain(), TestStorage.withKeys(store));
    return await(chat.conversations(InboxFilter.ALL, 10, null)).page().conversations();
  }
}
