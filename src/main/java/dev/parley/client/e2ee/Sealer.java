package dev.parley.client.e2ee;

import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encrypts messages of one user. */
final class Sealer {

  private final Address self;

  Sealer(Address self) {
    this.self = self;
  }

  /**
   * An encrypted message to a group.
   *
   * @param key the key to store once the node has accepted the message; its time is unknown before
   */
  record ToGroup(Draft draft, SentKey key) {}

  /** Encrypts a message to one user. */
  Draft toPeer(DeviceState state, Address peer, Draft content) {
    InboxKey own = ownKey(state);
    Bytes to = readers(state, List.of(peer, self)).get(peer);
    MessageContext context = new MessageContext(Ids.dmChat(self, peer), self, true);
    MessageKey key = MessageKey.between(own, own.publicKey(), to, context);
    KeySource source = new KeySource.Pair(own.publicKey(), to);
    return record(
        content, SealedControl.seal(source, key, context, content, SharedRandom.INSTANCE));
  }

  /** The keys of those members who have one, and of the user. */
  SortedMap<Address, Bytes> readers(DeviceState state, Collection<Address> members) {
    SortedMap<Address, Bytes> readers = new TreeMap<>();
    for (Address member : members) {
      state.contact(member).key().ifPresent(announced -> readers.put(member, announced.key()));
    }
    readers.put(self, ownKey(state).publicKey());
    return readers;
  }

  /** Encrypts a message to a group, with the key of an earlier one if nothing has changed since. */
  ToGroup toGroup(
      DeviceState state,
      Hash group,
      Collection<Hash> heads,
      SortedMap<Address, Bytes> readers,
      Draft content,
      long nowMs) {
    MessageContext context = new MessageContext(group, self, false);
    Hash audience = SentKey.audience(heads, readers);
    SentKey last = state.sentKeys().get(group);
    if (last != null && last.fits(audience, nowMs)) {
      KeySource source = new KeySource.Earlier(last.ts());
      Bytes control =
          SealedControl.seal(source, last.key(), context, content, SharedRandom.INSTANCE);
      return new ToGroup(record(content, control), last.used());
    }
    MessageKey key = MessageKey.random(SharedRandom.INSTANCE);
    Draft draft = withSlots(state, key, readers, context, content);
    return new ToGroup(draft, new SentKey(key, 0, 1, audience));
  }

  /** Encrypts a message to a group for one member. */
  Draft toMember(DeviceState state, Hash group, Address member, Draft content) {
    MessageContext context = new MessageContext(group, self, false);
    return withSlots(
        state,
        MessageKey.random(SharedRandom.INSTANCE),
        readers(state, List.of(member)),
        context,
        content);
  }

  private Draft withSlots(
      DeviceState state,
      MessageKey key,
      SortedMap<Address, Bytes> readers,
      MessageContext context,
      Draft content) {
    KeySource source = KeySource.Slots.of(key, ownKey(state), readers, context);
    return record(
        content, SealedControl.seal(source, key, context, content, SharedRandom.INSTANCE));
  }

  private static Draft record(Draft content, Bytes control) {
    return new Draft("", Content.Type.sealed(content.type()), control);
  }

  /** The key that the user's identity announces, or the first one if it was not published yet. */
  private static InboxKey ownKey(DeviceState state) {
    return state
        .own()
        .key()
        .map(key -> state.keyring().secret(key))
        .orElseGet(state.keyring()::newest)
        .map(UserSecret::inboxKey)
        .orElseThrow(() -> new MissingKeysException(OwnKeys.status(state)));
  }
}
