package dev.parley.node.http.authentication;

import static java.util.Objects.requireNonNull;

import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Address;
import org.jspecify.annotations.Nullable;

/// A call whose signature [Authenticator] has verified. No other class creates one, and no other
/// kind of call names a user, so a handler cannot act for an unverified caller.
public final class AuthenticatedCall extends HttpCall {

  private final Credentials credentials;
  private final byte @Nullable [] signedRequest;

  /// @param signedRequest null if the signature covers a record or a signal
  AuthenticatedCall(HttpCall call, Credentials credentials, byte @Nullable [] signedRequest) {
    super(call.exchange(), call.endpoint(), call.parameter(), call.body());
    this.credentials = credentials;
    this.signedRequest = signedRequest;
  }

  public Address user() {
    return credentials.user();
  }

  public Credentials credentials() {
    return credentials;
  }

  /// The signing string of the request, which identifies a replay.
  byte[] signedRequest() {
    return requireNonNull(signedRequest, "the signature covers a record");
  }
}
