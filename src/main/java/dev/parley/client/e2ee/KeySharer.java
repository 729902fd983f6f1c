package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.http.Retries;
import dev.parley.crypto.SharedRandom;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/// Answers the key requests of other users, and grants history keys to members whom the user adds.
/// Thread-safe.
final class KeySharer {

  private static final int WAIT_MS_PER_READER = 100;
  private static final int MAX_CHATS = 256;
  private static final int MAX_USERS = 10_000;

  /// Beyond this, a user's requests wait for the next day. Otherwise planted keys could use up the
  /// granter's quota.
  private static final int MAX_KEYS_PER_USER_AND_DAY = 5_000;

  private final ParleyClientImpl client;
  private final Device device;
  private final Contacts contacts;
  private final Audiences audiences;
  private final Keyrings keyrings;
  private final Predicate<Recipient> isAccepted;
  private final ChatLocks locks;

  /// The newest key request of each user seen since startup, by chat.
  private final Map<Recipient, Map<Address, PendingRequest>> pending = new BoundedMap<>(MAX_CHATS);

  /// How many keys were granted in all chats.
  private final Map<UserAndDay, Integer> granted =
      Collections.synchronizedMap(new BoundedMap<>(MAX_USERS));

  private record PendingRequest(Address requester, long hlc, KeyRequest request) {}

  private record UserAndDay(Address user, long day) {}

  KeySharer(
      ParleyClientImpl client,
      Device device,
      Contacts contacts,
      Audiences audiences,
      Keyrings keyrings,
      Predicate<Recipient> isAccepted) {
    this.client = client;
    this.device = device;
    this.contacts = contacts;
    this.audiences = audiences;
    this.keyrings = keyrings;
    this.isAccepted = isAccepted;
    this.locks = new ChatLocks(client.procedures());
  }

  /// Whether a grant answers a key request: it is later, from another user, and addressed only to
  /// the requester.
  static boolean isAnswer(Message grant, Address requester, long requestHlc) {
    return grant.type() == KeyGrant.TYPE
        && grant.hlc() > requestHlc
        && !grant.author().equals(requester)
        && grant.directive().to().equals(List.of(requester));
  }

  /// Collects the key requests among messages, and answers them in the background.
  ///
  /// @param waits whether to add a random delay, which avoids a thundering herd when all devices
  ///   see a request at once
  void note(Recipient chat, Audience audience, List<Message> messages, boolean waits) {
    List<Address> requesters = remember(chat, messages);
    if (!waits) {
      answerSoon(chat);
      return;
    }
    for (Address requester : requesters) {
      client
          .requests()
          .pause(SharedRandom.INSTANCE.nextInt(1 + WAIT_MS_PER_READER * audience.readers().size()))
          .onSuccess(_ -> answerSoon(chat, requester::equals));
    }
  }

  /// Records key requests, and returns the users whose request is new.
  private synchronized List<Address> remember(Recipient chat, List<Message> messages) {
    List<Address> requesters = new ArrayList<>();
    for (Message message : messages) {
      KeyRequest.of(Draft.of(message))
          .ifPresent(request -> {
            Map<Address, PendingRequest> byUser =
                pending.computeIfAbsent(chat, _ -> new BoundedMap<>(EncryptedClient.MAX_READERS));
            PendingRequest before = byUser.get(message.author());
            if (before == null || before.hlc < message.hlc()) {
              byUser.put(
                  message.author(), new PendingRequest(message.author(), message.hlc(), request));
              requesters.add(message.author());
            }
          });
    }
    return requesters.stream().distinct().toList();
  }

  private synchronized List<PendingRequest> pendingIn(
      Recipient chat, Predicate<Address> requesters) {
    return pending.getOrDefault(chat, Map.of()).values().stream()
        .filter(one -> one.request.answers() > 0 && requesters.test(one.requester))
        .toList();
  }

  /// Answers the pending key requests of all chats immediately. Never fails.
  void answerEverywhere() {
    List<Recipient> chats;
    synchronized (this) {
      chats = List.copyOf(pending.keySet());
    }
    locks.awaitIdle();
    for (Recipient chat : chats) {
      answerSoon(chat);
      locks.awaitIdle();
    }
  }

  /// Answers the pending key requests of one chat in the background.
  void answerSoon(Recipient chat) {
    answerSoon(chat, _ -> true);
  }

  private void answerSoon(Recipient chat, Predicate<Address> requesters) {
    if (!pendingIn(chat, requesters).isEmpty()) {
      locks
          .start(chat.chat(client.address()), () -> answer(chat, requesters))
          .onFailure(KeySharer::log);
    }
  }

  /// Answers key requests. One that fails stays pending, and does not hold up the others.
  private void answer(Recipient chat, Predicate<Address> requesters) {
    Audience audience = audiences.forReading(chat);
    List<PendingRequest> open =
        pendingIn(chat, requesters).stream().filter(one -> canAnswer(one, audience)).toList();
    if (open.isEmpty() || !isAccepted.test(chat)) {
      return;
    }
    for (PendingRequest one : open) {
      try {
        answerOne(chat, one);
      } catch (RuntimeException e) {
        if (Retries.isTemporary(e)) {
          throw e;
        }
        log(e);
      }
    }
  }

  private boolean canAnswer(PendingRequest one, Audience audience) {
    Keyring ring = keyrings.get(audience.chat());
    return one.hlc > ring.answered.getOrDefault(one.requester, 0L)
        && !(one.requester.equals(client.address()) && one.hlc <= ring.request.hlc())
        && granted.getOrDefault(today(one.requester), 0) < MAX_KEYS_PER_USER_AND_DAY
        && one.request.ids().stream()
            .anyMatch(keysToShare(ring, one.requester, audience)::containsKey);
  }

  private UserAndDay today(Address user) {
    return new UserAndDay(user, TimeUnit.MILLISECONDS.toDays(client.nowMs()));
  }

  private Map<Hash, ChatKey> keysToShare(Keyring ring, Address user, Audience audience) {
    return ring.keysToShare(
        user, device.state().contact(user).newSecretMs(), audience, client.nowMs());
  }

  private void answerOne(Recipient chat, PendingRequest one) {
    if (answersTo(chat, one) >= one.request.answers() || shareWith(chat, one.requester)) {
      keyrings.update(
          chat.chat(client.address()),
          ring -> ring.answered.merge(one.requester, one.hlc, Math::max));
    }
  }

  /// How many other readers have answered a request.
  private long answersTo(Recipient chat, PendingRequest one) {
    MessageFilter since =
        MessageFilter.since(Long.toString(one.hlc), KeyRequest.MAX_ANSWERS)
            .addressedTo(one.requester);
    Audience audience = audiences.forReading(chat);
    return await(client.recordPage(chat, since)).records().stream()
        .filter(grant -> isAnswer(grant, one.requester, one.hlc))
        .map(Message::author)
        .filter(author -> !author.equals(client.address()))
        .filter(audience.readers()::contains)
        .distinct()
        .count();
  }

  /// Grants a user all the keys that they are entitled to. Returns false if the user has no public
  /// key yet.
  boolean shareWith(Recipient chat, Address user) {
    Map<Address, Bytes> publicKey =
        contacts.refreshKeys(chat.chat(client.address()), List.of(user));
    if (publicKey.isEmpty()) {
      return false;
    }
    return audiences.write(
        chat,
        to -> {
          Keyring ring = keyrings.reload(to.audience().chat());
          List<ChatKey> keys = List.copyOf(keysToShare(ring, user, to.audience()).values());
          Chunks.of(keys, KeyGrant.MAX_KEYS).forEach(some -> grant(to, user, publicKey, some));
          return true;
        });
  }

  private void grant(
      Audiences.Destination to, Address user, Map<Address, Bytes> publicKey, List<ChatKey> keys) {
    Hash chat = to.audience().chat();
    Optional<Draft> grant =
        new KeyGrant(to.audience().removals(), keys).seal(chat, client.address(), publicKey);
    if (grant.isEmpty()) {
      contacts.markKeyless(List.of(user));
      throw new NoEncryptionException(user);
    }
    await(client.send(to.to(), grant.get(), WriteConcern.ACCEPTED, to.conditions()));
    List<Hash> ids = keys.stream().map(key -> key.id(chat)).toList();
    keyrings.update(chat, ring -> ring.gave(user, ids, client.nowMs()));
    granted.merge(today(user), ids.size(), Integer::sum);
  }

  private static void log(Throwable failure) {
    LoggerFactory.getLogger(EncryptedClient.class)
        .debug("Failed to answer a key request: {}", failure.toString());
  }
}
