package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/// Sends and withdraws key requests for chat keys that were not found in any grant. Thread-safe.
final class KeyRequester {

  /// The delay before requesting a key, since its grant may still be in transit.
  private static final long WAIT_MS = 5_000;

  private static final long RETRY_MS = 60_000;
  private static final int MAX_CHATS = 256;

  private final ParleyClientImpl client;
  private final OwnKeys keys;
  private final Audiences audiences;
  private final Keyrings keyrings;
  private final GrantReader grants;
  private final NodeRetention retention;
  private final MissingKeys missing;
  private final Predicate<Recipient> isAccepted;
  private final ChatLocks locks;

  /// The chats whose key request must be reconciled, with the time since when.
  private final Map<Recipient, Long> due = Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  KeyRequester(
      ParleyClientImpl client,
      OwnKeys keys,
      Audiences audiences,
      Keyrings keyrings,
      GrantReader grants,
      NodeRetention retention,
      MissingKeys missing,
      Predicate<Recipient> isAccepted) {
    this.client = client;
    this.keys = keys;
    this.audiences = audiences;
    this.keyrings = keyrings;
    this.grants = grants;
    this.retention = retention;
    this.missing = missing;
    this.isAccepted = isAccepted;
    this.locks = new ChatLocks(client.procedures());
  }

  /// Updates a chat's missing keys, and schedules a request if needed. Call it after reading
  /// messages or grants.
  void update(Recipient chat, Keyring ring) {
    missing.removeFound(chat, ring);
    if (ring.request.isPending() && missingKeyIds(chat, ring).isEmpty()) {
      reconcileSoon(chat);
    } else if (missing.isAnyIn(chat) || ring.request.isPending()) {
      reconcileAfter(chat, WAIT_MS);
    }
  }

  /// Schedules a reconciliation. A blocking client has no timers, and runs it at a later read or
  /// before it closes.
  private void reconcileAfter(Recipient chat, long delayMs) {
    Long sinceMs = due.putIfAbsent(chat, client.nowMs());
    if (!client.isBlocking() && sinceMs == null) {
      client.requests().pause(delayMs).onSuccess(_ -> reconcileIfDue(chat));
    } else if (client.isBlocking() && sinceMs != null && client.nowMs() - sinceMs >= WAIT_MS) {
      reconcileSoon(chat);
    }
  }

  private void reconcileIfDue(Recipient chat) {
    if (due.containsKey(chat)) {
      reconcileSoon(chat);
    }
  }

  private void reconcileSoon(Recipient chat) {
    due.remove(chat);
    locks.start(chat.chat(client.address()), () -> reconcileLocked(chat));
  }

  /// Reconciles all scheduled chats immediately. Returns those with an outstanding key request.
  List<Recipient> reconcileAll() {
    List<Recipient> chats;
    synchronized (due) {
      chats = List.copyOf(due.keySet());
    }
    locks.awaitIdle();
    return chats.stream().filter(this::reconcile).toList();
  }

  /// Searches all grants, and then sends or withdraws the key request. Returns whether one is
  /// outstanding. Never fails.
  boolean reconcile(Recipient chat) {
    due.remove(chat);
    return locks.run(chat.chat(client.address()), () -> reconcileLocked(chat));
  }

  private boolean reconcileLocked(Recipient chat) {
    try {
      Audience audience = audiences.forReading(chat);
      List<Hash> wanted = missingKeyIds(chat, keyrings.get(audience.chat()));
      Keyring ring = grants.find(chat, audience, wanted, GrantReader.MANY_PAGES);
      missing.removeFound(chat, ring);
      return replaceRequest(chat, ring, retention.find());
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(EncryptedClient.class)
          .debug("Failed to request missing keys: {}", e.toString());
      if (Retries.isTemporary(e)) {
        reconcileAfter(chat, RETRY_MS);
      }
      return false;
    }
  }

  /// Returns the keys found missing since startup, followed by those of the persisted request.
  private List<Hash> missingKeyIds(Recipient chat, Keyring ring) {
    return Stream.concat(missing.newest(chat).stream(), ring.request.request().ids().stream())
        .filter(id -> !ring.has(id))
        .distinct()
        .limit(KeyRequest.MAX_IDS)
        .toList();
  }

  private boolean replaceRequest(Recipient chat, Keyring ring, long retentionMs) {
    boolean hasExpired = client.nowMs() - Hlc.physicalMs(ring.request.hlc()) >= retentionMs;
    // Drops the ids of an expired request, since the messages that needed them have expired too.
    List<Hash> ids = hasExpired ? missing.newest(chat) : missingKeyIds(chat, ring);
    KeyRequest next = ring.request.next(ids, client.nowMs(), retentionMs).orElse(null);
    if (next == null) {
      return ring.request.isPending();
    }
    long waitMs = ring.request.waitMs(next, client.nowMs());
    if (waitMs > 0) {
      reconcileAfter(chat, waitMs);
      return ring.request.isPending();
    }
    if (!(await(keys.status()) instanceof KeyStatus.Ready) || !isAccepted.test(chat)) {
      return false;
    }
    Receipt receipt = await(client.send(chat, next.toDraft(), WriteConcern.ACCEPTED));
    OwnRequest sent = new OwnRequest(next, receipt.hlc(), false);
    keyrings.update(ring.chat, newest -> newest.request = sent);
    return sent.isPending();
  }
}
