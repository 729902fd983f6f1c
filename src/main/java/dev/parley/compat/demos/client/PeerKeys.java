package dev.parley.compat.demos.client;

import dev.parley.client.UntrustedResponseException;
import dev.parley.compat.demos.proof.KemPublicKey;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Finds the encryption keys of recipients. Runs on the client's event loop.
final class PeerKeys {

  private static final int MAX_CONFIRMED = 4_096;

  /// A recipient's public encryption key.
  ///
  /// @param away whether the server reported the peer as offline
  record PeerKey(KemPublicKey key, boolean away) {}

  private final ReconnectingSession session;
  private final KnownKeys knownKeys;

  /// Peers whose stored key was confirmed on this connection.
  private final Set<String> confirmed = new HashSet<>();

  PeerKeys(ReconnectingSession session, KnownKeys knownKeys) {
    this.session = session;
    this.knownKeys = knownKeys;
  }

  /// Marks all pinned keys as unconfirmed, since the new connection may lead to another server.
  void reconnected() {
    confirmed.clear();
  }

  /// Marks a disconnected peer's key as unconfirmed, since the peer may return with a new one.
  void left(String peer) {
    confirmed.remove(peer);
  }

  /// Requests a peer's encryption key from the server.
  Future<PeerKey> ask(String peer) {
    return session.call(() -> Future.succeededFuture(question(peer)));
  }

  private static DemosCall<PeerKey> question(String peer) {
    return new DemosCall.Single<>(
        SignalingFrames.requestKey(peer),
        frame ->
            DemosFrameReader.isError(frame)
                || DemosFrameReader.type(frame).equals("public_key_response")
                    && DemosFrameReader.text(DemosFrameReader.payload(frame), "peerId")
                        .equals(peer),
        frame -> key(peer, DemosFrameReader.payload(frame)));
  }

  private static PeerKey key(String peer, JsonObject payload) {
    KemPublicKey key =
        DemosFrameReader.bytes(payload, "publicKey", KemPublicKey.LENGTH)
            .flatMap(KemPublicKey::parse)
            .orElseThrow(() -> new UntrustedResponseException(peer + " has no key to encrypt to"));
    // Some servers also return the keys of offline peers, flagged with "online": false.
    return new PeerKey(key, Boolean.FALSE.equals(payload.getValue("online")));
  }

  /// Returns a peer's encryption key; fails if the server's differs from the pinned one.
  Future<PeerKey> find(String peer) {
    return knownKeys
        .find(peer)
        .compose(known ->
            session.onLoop(() ->
                known.isPresent() && confirmed.contains(peer)
                    ? Future.succeededFuture(new PeerKey(known.get(), false))
                    : agree(peer, known)));
  }

  private Future<PeerKey> agree(String peer, Optional<KemPublicKey> known) {
    return ask(peer)
        .compose(named -> agreed(peer, known, named))
        .recover(failure -> {
          if (!isAway(failure)) {
            return Future.failedFuture(failure);
          }
          return known
              .map(key -> Future.succeededFuture(new PeerKey(key, true)))
              .orElseGet(() -> Future.failedFuture(new UnknownPeerException(peer)));
        });
  }

  private static boolean isAway(Throwable failure) {
    return failure instanceof DemosException error && error.code().equals("PEER_NOT_FOUND");
  }

  private Future<PeerKey> agreed(String peer, Optional<KemPublicKey> known, PeerKey named) {
    if (known.isPresent() && !known.get().equals(named.key())) {
      return Future.failedFuture(new KeyChangedException(peer));
    }
    return knownKeys
        .remember(peer, named.key())
        .compose(_ ->
            session.onLoop(() -> {
              if (!named.away() && confirmed.size() < MAX_CONFIRMED) {
                confirmed.add(peer);
              }
              return Future.succeededFuture(named);
            }));
  }
}
