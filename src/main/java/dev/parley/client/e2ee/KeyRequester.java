package dev.parley.client.e2ee;

import dev.parley.base.BoundedMap;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Asks the others in a chat for the keys that no grant has brought. Thread-safe. */
final class KeyRequester {

  /** A grant may just be on its way. */
  private static final long WAIT_MS = 5_000;

  private static final long RETRY_MS = 60_000;
  private static final int MAX_CHATS = 256;

  private final ParleyClient client;
  private final OwnKeys keys;
  private final Audiences audiences;
  private final Keyrings keyrings;
  private final GrantReader grants;
  private final Retention retention;
  private final MissingKeys missing;
  private final Function<Recipient, Future<Boolean>> isAccepted;
  private final Turns turns = new Turns();

  /** The chats that have to be looked at, and since when. */
  private final Map<Recipient, Long> due = Collections.synchronizedMap(new BoundedMap<>(MAX_CHATS));

  KeyRequester(
      ParleyClient client,
      OwnKeys keys,
      Audiences audiences,
      Keyrings keyrings,
      GrantReader grants,
      Retention retention,
      MissingKeys missing,
      Function<Recipient, Future<Boolean>> isAccepted) {
    this.client = client;
    this.keys = keys;
    this.audiences = audiences;
    this.keyrings = keyrings;
    this.grants = grants;
    this.retention = retention;
    this.missing = missing;
    this.isAccepted = isAccepted;
  }

  /** Call it after messages or grants of a chat were read. */
  void update(Recipient chat, Keyring ring) {
    missing.removeFound(chat, ring);
    if (ring.request.stands() && lacking(chat, ring).isEmpty()) {
      settle(chat);
    } else if (missing.isAnyIn(chat) || ring.request.stands()) {
      settleAfter(chat, WAIT_MS);
    }
  }

  /** A client without an event loop has no timers. It asks at a later read, or before it ends. */
  private void settleAfter(Recipient chat, long delayMs) {
    Long sinceMs = due.putIfAbsent(chat, client.nowMs());
    if (!client.isBlocking() && sinceMs == null) {
      client.requests().pause(delayMs).onSuccess(paused -> settleIfDue(chat));
    } else if (client.isBlocking() && sinceMs != null && client.nowMs() - sinceMs >= WAIT_MS) {
      settle(chat);
    }
  }

  private void settleIfDue(Recipient chat) {
    if (due.containsKey(chat)) {
      settle(chat);
    }
  }

  /** Does at once what is due in any chat. Returns the chats in which a request stands then. */
  Future<List<Recipient>> settleAll() {
    List<Recipient> chats;
    synchronized (due) {
      chats = List.copyOf(due.keySet());
    }
    List<Recipient> asked = new ArrayList<>();
    Future<?> done = turns.idle();
    for (Recipient chat : chats) {
      done = done.compose(before -> settle(chat)).map(stands -> stands && asked.add(chat));
    }
    return done.map(asked);
  }

  /**
   * Reads all grants, and then asks or withdraws. Returns whether a request stands. It never fails.
   */
  Future<Boolean> settle(Recipient chat) {
    due.remove(chat);
    Hash id = chat.chat(client.address());
    return turns
        .run(
            id,
            () ->
                readGrants(chat)
                    .compose(
                        ring ->
                            retention.find().compose(keptMs -> replaceRequest(chat, ring, keptMs))))
        .otherwise(
            failure -> {
              LoggerFactory.getLogger(EncryptedClient.class)
                  .debug("Missing keys were not asked for: {}", failure.toString());
              if (Retries.isTemporary(failure)) {
                settleAfter(chat, RETRY_MS);
              }
              return false;
            });
  }

  private Future<Keyring> readGrants(Recipient chat) {
    return audiences
        .forReading(chat)
        .compose(
            audience ->
                client
                    .compute(() -> keyrings.get(audience.chat()))
                    .compose(
                        ring ->
                            grants.find(
                                chat, audience, lacking(chat, ring), GrantReader.MANY_PAGES)))
        .onSuccess(ring -> missing.removeFound(chat, ring));
  }

  /** What this run has missed, and then what an earlier one has asked for. */
  private List<Hash> lacking(Recipient chat, Keyring ring) {
    return Stream.concat(missing.newest(chat).stream(), ring.request.request().ids().stream())
        .filter(id -> !ring.has(id))
        .distinct()
        .limit(KeyRequest.MAX_IDS)
        .toList();
  }

  private Future<Boolean> replaceRequest(Recipient chat, Keyring ring, long keptMs) {
    boolean hasExpired = client.nowMs() - Hlc.physicalMs(ring.request.hlc()) >= keptMs;
    // The messages of an expired request have expired too.
    List<Hash> ids = hasExpired ? missing.newest(chat) : lacking(chat, ring);
    KeyRequest next = ring.request.next(ids, client.nowMs(), keptMs).orElse(null);
    if (next == null) {
      return Future.succeededFuture(ring.request.stands());
    }
    long waitMs = ring.request.waitMs(next, client.nowMs());
    if (waitMs > 0) {
      settleAfter(chat, waitMs);
      return Future.succeededFuture(ring.request.stands());
    }
    return keys.status()
        .compose(
            status ->
                status instanceof KeyStatus.Ready
                    ? isAccepted.apply(chat)
                    : Future.succeededFuture(false))
        .compose(mayAsk -> mayAsk ? send(chat, next) : Future.succeededFuture(false));
  }

  private Future<Boolean> send(Recipient chat, KeyRequest request) {
    return client
        .send(chat, request.toDraft(), WriteConcern.ACCEPTED)
        .compose(
            receipt ->
                client.compute(
                    () ->
                        keyrings.update(
                            receipt.chat(),
                            ring -> ring.request = new OwnRequest(request, receipt.hlc(), false))))
        .map(ring -> ring.request.stands());
  }
}
