package dev.parley.compat.direct;

import dev.parley.compat.direct.ControlMessage.Hello;
import dev.parley.compat.direct.ControlMessage.Proof;
import dev.parley.crypto.SigningKey;
import java.util.Optional;

/// Authenticates two Parley peers of a direct session, by exchanging address proofs.
final class DirectHello {

  private final DirectSession session;
  private final Optional<SigningKey> identity;
  private final AddressProof own;
  private final AddressProof theirs;
  private boolean proofSeen;

  DirectHello(
      DirectSession session, Optional<SigningKey> identity, AddressProof own, AddressProof theirs) {
    this.session = session;
    this.identity = identity;
    this.own = own;
    this.theirs = theirs;
  }

  void begin() {
    session.control(new Hello());
    identity.ifPresent(
        key -> session.vertx().executeBlocking(() -> own.by(key)).onSuccess(session::control));
  }

  /// Verifies the peer's address proof. Only the first of a session is checked, since verification
  /// is expensive.
  void check(Proof proof) {
    if (proofSeen) {
      return;
    }
    proofSeen = true;
    session
        .vertx()
        .executeBlocking(() -> theirs.holds(proof))
        .onSuccess(holds ->
            session.emit(
                holds
                    ? new DirectEvent.Proven(proof.address())
                    : new DirectEvent.NotProven(proof.address())));
  }
}
