package dev.parley.client.e2ee;

import dev.parley.client.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** A user with one device who seals and opens messages without a node. */
record Person(Address address, UserSecret secret, InboxKey inboxKey) {

  private static final SecureRandom RANDOM = new SecureRandom();

  /** The same person for the same seed. */
  static Person of(long seed) {
    Random random = new Random(seed);
    byte[] address = new byte[Address.LENGTH];
    byte[] secret = new byte[UserSecret.BYTES];
    random.nextBytes(address);
    random.nextBytes(secret);
    UserSecret own = UserSecret.of(1, secret);
    return new Person(Address.of(address), own, own.inboxKey());
  }

  Bytes publicKey() {
    return inboxKey.publicKey();
  }

  /** What this person writes to {@code peer}. */
  MessageContext dialog(Person peer) {
    return new MessageContext(Ids.dmChat(address, peer.address), address, true);
  }

  /** What this person writes in a group. */
  MessageContext group(Hash chat) {
    return new MessageContext(chat, address, false);
  }

  Bytes seal(Person peer, Draft content) {
    return seal(peer.publicKey(), dialog(peer), content);
  }

  Bytes seal(Bytes to, MessageContext context, Draft content) {
    MessageKey key = MessageKey.between(inboxKey, publicKey(), to, context);
    KeySource source = new KeySource.Pair(publicKey(), to);
    return SealedControl.seal(source, key, context, content, RANDOM);
  }

  Bytes seal(MessageKey key, List<Person> readers, MessageContext context, Draft content) {
    Map<Address, Bytes> keys = new HashMap<>();
    readers.forEach(reader -> keys.put(reader.address, reader.publicKey()));
    KeySource source = KeySource.Slots.of(key, inboxKey, keys, context);
    return SealedControl.seal(source, key, context, content, RANDOM);
  }

  /** Empty without a key for it; throws if there is one and it doesn't open the message. */
  Optional<Draft> open(Bytes control, MessageContext context) {
    SealedControl sealed = SealedControl.parse(control, context);
    return sealed
        .findKey(context, address, List.of(inboxKey))
        .map(key -> sealed.open(key, context));
  }
}
