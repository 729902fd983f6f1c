package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.base.Malformed;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Draft;
import dev.parley.client.IdentityBlob;
import dev.parley.client.e2ee.DeviceState.GivenKeys;
import dev.parley.client.e2ee.KeySource.Earlier;
import dev.parley.client.e2ee.KeySource.Slots;
import dev.parley.client.e2ee.Keyring.OwnKey;
import dev.parley.client.e2ee.Protection.Reason;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.Utf8;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decrypts messages for one user, and caches their keys in memory. */
final class Opener {

  private static final int MAX_KEYS = 8_192;

  private final Address self;
  private final Device device;
  private final Predicate<Address> isOut;
  private final Map<KeyOfChat, MessageKey> known =
      Collections.synchronizedMap(new BoundedMap<>(MAX_KEYS));

  /** The keys that are known not to be encrypted for this user. */
  private final Map<KeyOfChat, Boolean> forOthers =
      Collections.synchronizedMap(new BoundedMap<>(MAX_KEYS));

  private volatile OwnKeysOf ownKeys;

  private record OwnKeysOf(Keyring keyring, List<OwnKey> keys) {}

  /** A key is valid only in its own chat, since anybody can copy its id into another chat. */
  private record KeyOfChat(Hash chat, Hash id) {

    // Not generated: a short command would spend 20 ms on linking the generated methods.
    @Override
    public boolean equals(Object other) {
      return other instanceof KeyOfChat that && chat.equals(that.chat) && id.equals(that.id);
    }

    @Override
    public int hashCode() {
      return 31 * chat.hashCode() + id.hashCode();
    }
  }

  Opener(Address self, Device device) {
    this(self, device, user -> false);
  }

  /**
   * @param isOut whether a user is out of the private network, and so rightly gets no slot
   */
  Opener(Address self, Device device, Predicate<Address> isOut) {
    this.isOut = isOut;
    this.self = self;
    this.device = device;
  }

  /**
   * Opens a message.
   *
   * @param group null in a dialog
   */
  ReadMessage open(Message message, VerifiedGroup group) {
    if (!SealedControl.isIn(message)) {
      return new ReadMessage(message, message, new Protection.None());
    }
    if (SealedControl.isNewer(message.control())) {
      return unreadable(message, Reason.NEWER);
    }
    DeviceState state = device.state();
    try {
      MessageContext context = MessageContext.of(message);
      SealedControl sealed = SealedControl.parse(message.control(), context);
      Optional<MessageKey> key = findKey(state, sealed, context);
      if (key.isEmpty()) {
        return unreadable(message, reason(sealed, new KeyOfChat(message.chat(), sealed.keyId())));
      }
      Draft content = sealed.open(key.get(), context);
      known.put(new KeyOfChat(message.chat(), sealed.keyId()), key.get());
      learnKeys(message, content);
      Protection protection = protection(message, content, sealed, group);
      return new ReadMessage(clear(message, content), message, protection);
    } catch (Malformed e) {
      return unreadable(message, Reason.DAMAGED);
    }
  }

  /** Decrypts the preview of a conversation's newest message, if its key is available. */
  Optional<Draft> open(Conversation conversation) {
    DeviceState state = device.state();
    Preview last = conversation.last();
    MessageContext context =
        new MessageContext(conversation.chat(), last.author(), conversation.kind() == ChatKind.DM);
    try {
      SealedControl sealed = SealedControl.parse(last.control(), context);
      return findKey(state, sealed, context).map(key -> sealed.open(key, context));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }

  /** The key with which a message was opened. */
  Optional<MessageKey> keyOf(Message record) {
    SealedControl sealed = SealedControl.parse(record.control(), MessageContext.of(record));
    return Optional.ofNullable(known.get(new KeyOfChat(record.chat(), sealed.keyId())));
  }

  private static ReadMessage unreadable(Message message, Reason reason) {
    return new ReadMessage(message, message, new Protection.Unreadable(reason));
  }

  /** Why a key is missing: an earlier message may still deliver it, unless it was for others. */
  private Reason reason(SealedControl sealed, KeyOfChat key) {
    if (sealed.source() instanceof Earlier && !forOthers.containsKey(key)) {
      return Reason.WAITING;
    }
    forOthers.put(key, true);
    return Reason.NO_KEY;
  }

  private Optional<MessageKey> findKey(
      DeviceState state, SealedControl sealed, MessageContext context) {
    return knownKey(state, context.chat(), sealed.keyId())
        .or(
            () ->
                sealed.findKey(
                    context, self, ownKeys(state.keyring()).stream().map(OwnKey::key).toList()));
  }

  /** See {@link EncryptedClient#presentKeys}. */
  List<Bytes> presentKeys() {
    DeviceState state = device.state();
    Bytes announced = state.own().key().map(IdentityBlob::key).orElse(null);
    List<OwnKey> all = ownKeys(state.keyring());
    return all.stream()
        .filter(own -> own.endedMs() == 0 && own.key().publicKey().equals(announced))
        .limit(1)
        .flatMap(present -> all.stream().filter(own -> own.line() == present.line()))
        .map(own -> own.key().publicKey())
        .toList();
  }

  /** See {@link EncryptedClient#isBetweenPresentKeys}. */
  boolean isBetweenPresentKeys(Message record) {
    MessageContext context = MessageContext.of(record);
    SealedControl sealed = SealedControl.parse(record.control(), context);
    List<InboxKey> own = ownKeys(device.state().keyring()).stream().map(OwnKey::key).toList();
    // The header is only a claim if the message was opened with a cached or a given key.
    return sealed.source() instanceof KeySource.Pair pair
        && presentKeys().containsAll(List.of(pair.from(), pair.to()))
        && sealed
            .findKey(context, self, own)
            .filter(key -> key.id().equals(sealed.keyId()))
            .isPresent();
  }

  private List<OwnKey> ownKeys(Keyring keyring) {
    OwnKeysOf cached = ownKeys;
    if (cached == null || cached.keyring != keyring) {
      cached = new OwnKeysOf(keyring, keyring.ownKeys());
      ownKeys = cached;
      // With the new keyring, these keys may be readable.
      forOthers.clear();
    }
    return cached.keys;
  }

  private Optional<MessageKey> knownKey(DeviceState state, Hash chat, Hash id) {
    GivenKeys given = state.givenKeys().get(chat);
    return Optional.ofNullable(known.get(new KeyOfChat(chat, id)))
        .or(
            () ->
                given == null
                    ? Optional.empty()
                    : given.keys().stream().filter(key -> key.id().equals(id)).findFirst());
  }

  private void learnKeys(Message message, Draft content) {
    if (Content.of(content, true) instanceof Content.GivesKeys given) {
      List<MessageKey> keys = MessageKey.all(given.keys());
      long ts = message.signed().originTs();
      device.update(state -> state.withGivenKeys(message.chat(), keys, ts));
    }
  }

  private static Message clear(Message message, Draft content) {
    return Message.stored(
        message.key(),
        message.chat(),
        message.kind(),
        message.peer(),
        content.type(),
        Utf8.encode(content.text(), "text"),
        content.control(),
        message.directive(),
        message.signed());
  }

  private Protection protection(
      Message message, Draft content, SealedControl sealed, VerifiedGroup group) {
    Set<Address> outsiders = new TreeSet<>();
    Set<Address> excluded = new TreeSet<>();
    Content.Type type = Content.Type.of(content.type());
    if (sealed.source() instanceof Slots slots
        && type != Content.Type.GIVES_KEYS
        && group != null) {
      Set<Address> members = group.membersAt(message.hlc());
      outsiders.addAll(slots.readers());
      outsiders.removeAll(members);
      // A request for keys is meant for one member only.
      if (type != Content.Type.ASKS_FOR_KEYS) {
        excluded.addAll(members);
        excluded.removeAll(slots.readers());
        excluded.removeIf(isOut);
      }
    }
    return new Protection.Encrypted(outsiders, excluded, isToReplacedKey(message, sealed));
  }

  private boolean isToReplacedKey(Message message, SealedControl sealed) {
    long sentMs = message.signed().originTs();
    return !message.author().equals(self)
        && ownKeys(device.state().keyring()).stream()
            .filter(own -> own.endedMs() > 0 && own.endedMs() + Hlc.DAY_MS < sentMs)
            .anyMatch(own -> sealed.source().isFor(self, own.key().publicKey()));
  }
}
