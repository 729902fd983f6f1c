package dev.parley.client.store;

import dev.parley.client.Recipient;
import dev.parley.client.content.Draft;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.util.Arrays;
import java.util.List;

/// A user who receives messages. Their signatures are zeros: a history does not look at them.
record Chatter(SigningKey key) {

  static final long NOW = 1_800_000_000_000L;
  private static final Protection SEALED = new Protection.Encrypted(false);

  static Chatter create() {
    return new Chatter(SigningKey.random());
  }

  Address address() {
    return key.address();
  }

  Recipient recipient() {
    return new Recipient.Peer(address());
  }

  /// Stores a message from somebody, with a time in Unix milliseconds.
  StoredMessage gets(ChatStorageImpl storage, Chatter author, Draft draft, long ms) {
    StoredMessage message = from(author, draft, ms);
    add(storage, author, message);
    return message;
  }

  StoredMessage from(Chatter author, Draft draft, long ms) {
    Message message =
        Message.dialog(
            address(), draft.type(), draft.text(), draft.control(), signed(author.address(), ms));
    return StoredMessage.of(new ReadMessage(message, message, SEALED), ms);
  }

  void add(ChatStorageImpl storage, Chatter peer, StoredMessage... messages) {
    ChatFacts facts = ChatFacts.of(address(), peer.recipient(), null, _ -> false);
    storage.history().add(List.of(messages), facts, NOW);
  }

  /// The texts of a dialog after their changes, the oldest first.
  List<String> reads(ChatStorageImpl storage, Chatter peer) {
    ChatFacts facts = ChatFacts.of(address(), peer.recipient(), null, _ -> false);
    return storage
        .history()
        .scan(peer.recipient().chat(address()), History.Range.OLDEST_FIRST)
        .map(message -> message.view(facts, NOW).content().text())
        .toList();
  }

  private static Signed signed(Address author, long ms) {
    byte[] node = new byte[33];
    Arrays.fill(node, (byte) 2);
    Signature none = Signature.of(new byte[Signature.LENGTH]);
    return new Signed(author, ms, NodeId.ofPublicKey(node), 1, none, Hlc.of(ms, 0));
  }
}
