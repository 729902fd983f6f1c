package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Sends messages: encrypted wherever that is possible, otherwise only if the user agrees. */
final class MessageSender {

  private static final Set<String> STORED = Set.of("accepted", "committed", "replicated");

  private final ParleyClient client;
  private final Device device;
  private final Contacts contacts;
  private final VerifiedGroups groups;
  private final VerifiedRoster roster;
  private final Sealer sealer;

  MessageSender(
      ParleyClient client,
      Device device,
      Contacts contacts,
      VerifiedGroups groups,
      VerifiedRoster roster) {
    this.roster = roster;
    this.client = client;
    this.device = device;
    this.contacts = contacts;
    this.groups = groups;
    this.sealer = new Sealer(client.address());
  }

  /** See {@link ParleyClient#send(Recipient, Draft, WriteConcern, long)}. */
  record Delivery(WriteConcern concern, long replacedTs) {}

  private Future<Receipt> post(Recipient to, Draft draft, Delivery delivery) {
    return client.send(to, draft, delivery.concern, delivery.replacedTs);
  }

  Future<Sent> send(Recipient to, Draft draft, Delivery delivery, Fallback fallback) {
    if (to instanceof Recipient.Peer peer) {
      return toPeer(peer.address(), draft, fallback)
          .compose(
              encrypted ->
                  post(to, encrypted.orElse(draft), delivery)
                      .map(receipt -> new Sent(receipt, encrypted.isPresent(), List.of())));
    }
    Hash chat = ((Recipient.Group) to).chat();
    // Asks before each message, since the event of a removal may be late or lost.
    return groups
        .readComplete(chat)
        .compose(
            group ->
                group.isEncrypted()
                    ? withoutThoseOut(group.members())
                        .compose(
                            members ->
                                contacts
                                    .refresh(members)
                                    .compose(
                                        state ->
                                            toMembers(
                                                chat, group, members, draft, delivery, fallback)))
                    : sendPlain(to, draft, delivery));
  }

  /** A group may still list a key that was removed from the network, or was stolen. */
  private Future<SortedSet<Address>> withoutThoseOut(SortedSet<Address> members) {
    return roster
        .find()
        .map(
            changes -> {
              members.removeIf(user -> changes.isOut(user) && !user.equals(client.address()));
              return members;
            });
  }

  private Future<Void> requireNotOut(Address user) {
    if (user.equals(client.address())) {
      return Future.succeededFuture();
    }
    return roster
        .find()
        .compose(
            changes -> {
              if (!changes.isOut(user)) {
                return Future.succeededFuture();
              }
              String advice =
                  changes.newKey(user).map(it -> ", and has the new key " + it.key()).orElse("");
              return Future.failedFuture(
                  new Malformed(user + " is no longer in the network" + advice));
            });
  }

  /** Fails as {@link #send} does if the user has to agree to plain text first. */
  Future<Void> check(Recipient to, Fallback fallback) {
    return to instanceof Recipient.Peer peer
        ? toPeer(peer.address(), Draft.text("?"), fallback).mapEmpty()
        : Future.succeededFuture();
  }

  /** The encrypted message; empty if the user agreed to plain text and there is no other way. */
  private Future<Optional<Draft>> toPeer(Address peer, Draft draft, Fallback fallback) {
    return requireNotOut(peer)
        .compose(isIn -> contacts.refreshPeer(peer))
        .compose(state -> client.compute(() -> toPeer(state, peer, draft, fallback)))
        .recover(
            failure ->
                failure instanceof NoEncryptionException missing
                    ? client
                        .isCatchingUp()
                        .compose(behind -> Future.failedFuture(reason(behind, missing)))
                    : Future.failedFuture(failure));
  }

  /** A node that is catching up may just lack the key. That is no reason to offer plain text. */
  private static RuntimeException reason(boolean isCatchingUp, NoEncryptionException missing) {
    return isCatchingUp
        ? new UntrustedAnswerException(
            "it has no key of "
                + missing.users().get(0)
                + ", but is still catching up; try again later")
        : missing;
  }

  private Optional<Draft> toPeer(DeviceState state, Address peer, Draft draft, Fallback fallback) {
    Contact contact = state.contact(peer);
    if (contact.hasKey() || peer.equals(client.address())) {
      return Optional.of(sealer.toPeer(state, peer, draft));
    }
    if (fallback == Fallback.NONE && (contact.hadKey() || !contact.plainAllowed())) {
      throw new NoEncryptionException(List.of(peer), contact.hadKey());
    }
    if (!contact.plainAllowed()) {
      device.update(newest -> newest.withContacts(List.of(peer), (user, it) -> it.allowPlain()));
    }
    return Optional.empty();
  }

  private Future<Sent> sendPlain(Recipient to, Draft draft, Delivery delivery) {
    return post(to, draft, delivery).map(receipt -> new Sent(receipt, false, List.of()));
  }

  private Future<Sent> toMembers(
      Hash chat,
      VerifiedGroup group,
      SortedSet<Address> members,
      Draft draft,
      Delivery delivery,
      Fallback fallback) {
    Recipient to = new Recipient.Group(chat);
    return client
        .compute(() -> sealer.readers(device.state(), members))
        .compose(
            readers -> {
              List<Address> excluded =
                  members.stream().filter(user -> !readers.containsKey(user)).toList();
              return excluded.isEmpty() || fallback == Fallback.NONE
                  ? send(chat, group, readers, draft, delivery)
                      .map(receipt -> new Sent(receipt, true, excluded))
                  : sendPlain(to, draft, delivery);
            });
  }

  private Future<Receipt> send(
      Hash chat,
      VerifiedGroup group,
      SortedMap<Address, Bytes> readers,
      Draft draft,
      Delivery delivery) {
    return client
        .compute(
            () ->
                sealer.toGroup(device.state(), chat, group.heads(), readers, draft, client.nowMs()))
        .compose(
            toGroup ->
                post(new Recipient.Group(chat), toGroup.draft(), delivery)
                    .compose(
                        receipt -> client.compute(() -> remember(chat, toGroup.key(), receipt))));
  }

  /** Later messages refer to the key only if the node has the message that holds it. */
  private Receipt remember(Hash chat, SentKey key, Receipt receipt) {
    if (STORED.contains(receipt.status())) {
      device.update(state -> state.withSentKey(chat, key.sentAt(receipt.ts())));
    }
    return receipt;
  }

  /** Sends a message that only the user and one current participant of the chat can read. */
  Future<Void> sendTo(Recipient chat, Address reader, Draft draft) {
    return requireNotOut(reader)
        .compose(isIn -> requireInChat(chat, reader))
        // Bypass the cache: a reader who lost their keys may have just published new ones.
        .compose(isThere -> contacts.fetch(List.of(reader)))
        .compose(state -> client.compute(() -> sealTo(state, chat, reader, draft)))
        .compose(encrypted -> client.send(chat, encrypted, WriteConcern.COMMITTED))
        .mapEmpty();
  }

  private Future<Void> requireInChat(Recipient chat, Address user) {
    Future<Boolean> isThere =
        chat instanceof Recipient.Group group
            ? groups.readComplete(group.chat()).map(found -> found.members().contains(user))
            : Future.succeededFuture(chat.equals(new Recipient.Peer(user)));
    return isThere.compose(
        there ->
            there
                ? Future.succeededFuture()
                : Future.failedFuture(new Malformed(user + " is not in this chat")));
  }

  private Draft sealTo(DeviceState state, Recipient chat, Address reader, Draft draft) {
    if (!state.contact(reader).hasKey()) {
      throw new NoEncryptionException(List.of(reader), state.contact(reader).hadKey());
    }
    return chat instanceof Recipient.Group group
        ? sealer.toMember(state, group.chat(), reader, draft)
        : sealer.toPeer(state, reader, draft);
  }
}
