package dev.parley.client.e2ee;

import static java.util.Objects.requireNonNull;

import dev.parley.client.LiveEvent;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/// Coordinates the distribution of chat keys. [GrantReader] looks for missing keys in grants,
/// [KeyRequester] requests those that it cannot find, and [KeySharer] answers the requests of other
/// users. Thread-safe.
final class KeyExchange {

  /// An event stream is considered dead after this time, since a live one has an event at least
  /// every five minutes.
  private static final long LIVE_MS = Duration.ofMinutes(6).toMillis();

  final Keyrings keyrings;
  final NodeRetention retention;
  final MissingKeys missing = new MissingKeys();
  final KeyRequester requester;
  final KeySharer sharer;

  private final ParleyClientImpl client;
  private final Device device;
  private final Audiences audiences;
  final GrantReader grants;

  /// The sequence number of the event stream's current connection, from 1; 0 while disconnected.
  private volatile long connection;

  private final AtomicLong connections = new AtomicLong();
  private volatile long lastEventMs;

  /// @param isAccepted whether the user has accepted a chat. Keys are requested and shared only in
  ///   accepted chats.
  KeyExchange(
      ParleyClientImpl client,
      Device device,
      DeviceStore store,
      OwnKeys keys,
      Contacts contacts,
      Audiences audiences,
      Predicate<Recipient> isAccepted) {
    this.client = client;
    this.device = device;
    this.audiences = audiences;
    this.keyrings = new Keyrings(store);
    this.retention = new NodeRetention(client);
    this.grants = new GrantReader(client, device, keyrings);
    this.requester =
        new KeyRequester(client, keys, audiences, keyrings, grants, retention, missing, isAccepted);
    this.sharer = new KeySharer(client, device, contacts, audiences, keyrings, isAccepted);
  }

  /// See [EncryptedClient#connection].
  long connection() {
    return Math.abs(client.nowMs() - lastEventMs) < LIVE_MS ? connection : 0;
  }

  void note(LiveEvent event) {
    lastEventMs = client.nowMs();
    switch (event) {
      case LiveEvent.Ready _ -> connection = connections.incrementAndGet();
      case LiveEvent.Interrupted _, LiveEvent.Resync _ -> connection = 0;
      default -> {}
    }
  }

  /// Decrypts a newly arrived grant if keys are missing. Otherwise it is fetched later, on demand.
  void arrived(Recipient chat, Message grant) {
    if (missing.isAnyIn(chat) || known(chat).request.isPending()) {
      requester.update(chat, grants.storeLiveGrant(audiences.forReading(chat), grant));
    }
  }

  boolean isOwnDialog(Recipient chat) {
    return chat instanceof Recipient.Peer peer && peer.address().equals(client.address());
  }

  Keyring known(Recipient chat) {
    Keyring ring = keyrings.get(chat.chat(client.address()));
    UserSecret secret = isOwnDialog(chat) ? device.state().secret() : null;
    // Stores the own dialog's derived key, so that the user's notes stay readable after the secret
    // changes.
    return secret == null || ring.has(secret.ownChatKey().id(ring.chat))
        ? ring
        : keyrings.update(
            ring.chat, newest -> newest.add(secret.ownChatKey(), client.address(), null, null));
  }

  /// Returns a chat's keyring, after a short search of the grants for the given keys if any is
  /// missing.
  Keyring keys(Recipient chat, Audience audience, Set<Hash> ids) {
    Keyring ring = known(chat);
    return isOwnDialog(chat) || ids.stream().allMatch(ring::has)
        ? ring
        : grants.find(chat, audience, ids, GrantReader.FEW_PAGES);
  }

  /// Records key usage, missing keys and key requests from messages that were just read.
  void afterReading(Recipient chat, Audience audience, List<ReadMessage> messages) {
    if (isOwnDialog(chat)) {
      return;
    }
    List<Keyring.Use> uses = new ArrayList<>();
    List<Message> unencrypted = new ArrayList<>();
    for (ReadMessage read : messages) {
      Message record = read.record();
      Hash keyId = SealedControl.of(record).map(SealedControl::keyId).orElse(null);
      switch (read.protection()) {
        case Protection.None _ -> unencrypted.add(read.message());
        case Protection.Encrypted _ ->
            uses.add(new Keyring.Use(requireNonNull(keyId), record.author()));
        case Protection.Unreadable _ -> {
          if (read.awaitsKey()) {
            missing.add(chat, record, requireNonNull(keyId));
          }
        }
      }
    }
    requester.update(chat, keyrings.note(audience, uses));
    sharer.note(chat, audience, unencrypted, connection() != 0);
  }
}
