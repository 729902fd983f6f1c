package dev.parley.node.http.authentication;

import dev.parley.crypto.Signatures;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.SigningInput;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A record or signal that a request's signature may cover, with the handler to run if it does.
public final class Candidate {

  private final BiPredicate<Signatures, Credentials> isSigned;
  private final Supplier<SigningInput> signingInput;
  private final Consumer<AuthenticatedCall> handler;

  private Candidate(
      BiPredicate<Signatures, Credentials> isSigned,
      Supplier<SigningInput> signingInput,
      Consumer<AuthenticatedCall> handler) {
    this.isSigned = isSigned;
    this.signingInput = signingInput;
    this.handler = handler;
  }

  public static Candidate of(SignedRecord record, Consumer<AuthenticatedCall> handler) {
    return new Candidate(
        (signatures, claimed) ->
            record.signed().equals(claimed.toSigned()) && signatures.verify(record),
        () -> SigningInput.of(record),
        handler);
  }

  /// Unlike a record, a signal cannot be retried late, since no node stores it.
  public static Candidate of(Signal signal, Consumer<AuthenticatedCall> handler) {
    return new Candidate(
        (signatures, claimed) ->
            claimed.isFresh()
                && signal.signed().equals(claimed.toSigned())
                && signatures.verify(signal),
        () -> SigningInput.of(signal.signingString(), signal.content()),
        handler);
  }

  boolean isSigned(Signatures signatures, Credentials claimed) {
    return isSigned.test(signatures, claimed);
  }

  SigningInput signingInput() {
    return signingInput.get();
  }

  Consumer<AuthenticatedCall> handler() {
    return handler;
  }
}
