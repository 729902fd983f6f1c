package dev.parley.node.http.authentication;

import static java.util.Objects.requireNonNull;

import dev.parley.crypto.Signatures;
import dev.parley.node.http.authentication.Handlers.RecordParser;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.SigningInput;
import dev.parley.node.http.server.Dispatcher;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.SigningString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/// The authentication stage. A signed call passes signature verification, the application's
/// [Guard], [AccessControl] and the per-user rate limit, in this order, before its handler runs.
/// Since verification comes first, a forged request gets the same response whichever user it names,
/// which prevents user enumeration.
///
/// There are no sessions. A client signs either the request (method, path, query and body hash) or
/// the record that the request creates, which peers can then verify too. Authorization is separate:
/// access control decides who may use the node, and the store who may use a chat. Confined to one
/// event loop.
public final class Authenticator implements Dispatcher {

  private final Signatures signatures;
  private final AccessControl accessControl;
  private final UserRateLimits rateLimits;
  private final Handlers handlers;
  private final ObjLongConsumer<Address> clockSkews;

  /// @param clockSkews receives how far the node's clock is ahead of that of an authenticated user
  ///   who asks for events. That user need not be a member
  public Authenticator(
      Signatures signatures,
      AccessControl accessControl,
      UserRateLimits rateLimits,
      Handlers handlers,
      ObjLongConsumer<Address> clockSkews) {
    this.signatures = signatures;
    this.accessControl = accessControl;
    this.rateLimits = rateLimits;
    this.handlers = handlers;
    this.clockSkews = clockSkews;
  }

  @Override
  public Set<Endpoint> endpoints() {
    return handlers.endpoints();
  }

  @Override
  public void dispatch(HttpCall call) {
    requireNonNull(handlers.anonymous().get(call.endpoint())).accept(call);
  }

  @Override
  public void dispatch(HttpCall call, Credentials claimed) {
    rateLimits.penalizeRejection(call, claimed.user());
    RecordParser parser = handlers.ofRecord(call.endpoint());
    Consumer<AuthenticatedCall> handler = handlers.ofRequest(call.endpoint());
    if (parser != null) {
      Candidate signed = verifyRecord(call, claimed, parser);
      admit(new AuthenticatedCall(call, claimed, null), signed.handler());
    } else if (handler != null) {
      admit(new AuthenticatedCall(call, claimed, verifyRequest(call, claimed)), handler);
    } else {
      // Signing is optional here, and gains the caller nothing.
      dispatch(call);
    }
  }

  @Override
  public void noteStale(HttpCall call, Credentials claimed) {
    // The verification costs as much as that of a fresh request, and so does its rejection.
    rateLimits.penalizeRejection(call, claimed.user());
    if (isSigned(claimed, signingString(call, claimed))) {
      reportClock(call, claimed);
    }
  }

  private void reportClock(HttpCall call, Credentials verified) {
    clockSkews.accept(verified.user(), verified.clockSkewMs(call.request().headers()));
  }

  private void admit(AuthenticatedCall call, Consumer<AuthenticatedCall> handler) {
    Guard.of(call).enter(call, () -> accessControl.enter(call, () -> handle(call, handler)));
  }

  private void handle(AuthenticatedCall call, Consumer<AuthenticatedCall> handler) {
    rateLimits.chargeRequest(call);
    if (call.endpoint() == Endpoint.EVENTS) {
      reportClock(call, call.credentials());
    }
    handler.accept(call);
  }

  /// Throws unless the user signed the request. Returns the signed bytes.
  private byte[] verifyRequest(HttpCall call, Credentials claimed) {
    byte[] text = signingString(call, claimed);
    if (!isSigned(claimed, text)) {
      throw badSignature("request", List.of(SigningInput.of(text, call.body())));
    }
    return text;
  }

  private static byte[] signingString(HttpCall call, Credentials claimed) {
    return SigningString.ofHashedRequest(
        call.request().method().name(),
        call.exchange().routed().signedTarget(),
        claimed.user(),
        claimed.ts(),
        claimed.node().toString(),
        call.bodyHash());
  }

  private boolean isSigned(Credentials claimed, byte[] text) {
    return signatures.signedBy(claimed.user(), claimed.version(), text, claimed.signature());
  }

  /// Returns the candidate that the user has signed, and throws if there is none.
  private Candidate verifyRecord(HttpCall call, Credentials claimed, RecordParser parser) {
    List<Candidate> tried = new ArrayList<>(1);
    for (Iterator<Candidate> all = parser.parse(call, claimed.toSigned()).iterator();
        all.hasNext(); ) {
      Candidate candidate = all.next();
      if (candidate.isSigned(signatures, claimed)) {
        return candidate;
      }
      tried.add(candidate);
    }
    throw claimed.isFresh()
        ? badSignature("record", tried.stream().map(Candidate::signingInput).toList())
        : claimed.stale();
  }

  private static HttpError badSignature(String subject, List<SigningInput> expected) {
    return HttpError.badSignature(
        "X-Sig is not a valid signature of this " + subject + " by X-User", expected);
  }
}
