package dev.parley.client.e2ee;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Role;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A device of a user that waits for each answer. */
record TestDevice(SigningKey key, DeviceStore store, EncryptedClient client) {

  /** The first device of a new user. */
  static TestDevice create(URI node, InstantSource clock) {
    DeviceStore store = DeviceStore.inMemory();
    OwnKeys.create(store, new SecureRandom());
    return of(node, clock, SigningKey.random(), store);
  }

  static TestDevice of(URI node, InstantSource clock, SigningKey key, DeviceStore store) {
    ClientOptions options = ClientOptions.of(node, key).withClock(clock);
    return new TestDevice(key, store, EncryptedClient.of(ParleyClient.blocking(options), store));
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
    return send(to, text, Fallback.NONE);
  }

  Sent send(Recipient to, String text, Fallback fallback) {
    return await(client.send(to, Draft.text(text), WriteConcern.COMMITTED, fallback));
  }

  Sent send(Hash group, String text) {
    return send(new Recipient.Group(group), text);
  }

  /** Gets the event of the last change to a group. */
  void seesChange(Hash group) {
    List<MemberOp> ops = await(client.plain().groups().ops(group));
    await(client.note(new LiveEvent.GroupChange("", ops.get(ops.size() - 1), Role.MEMBER)));
  }

  /** All messages of a chat, the oldest first. */
  List<ReadMessage> read(Recipient with) {
    List<ReadMessage> messages =
        new ArrayList<>(await(client.messages(with, MessageFilter.latest(500))).messages());
    Collections.reverse(messages);
    return messages;
  }

  /** What the messages say, or in brackets why they cannot be opened. */
  List<String> texts(Recipient with) {
    return read(with).stream()
        .filter(read -> !read.isSilent())
        .map(
            read ->
                read.protection() instanceof Protection.Unreadable unreadable
                    ? "[" + unreadable.reason() + "]"
                    : read.message().text())
        .toList();
  }

  List<String> texts(Hash group) {
    return texts(new Recipient.Group(group));
  }
}
