package dev.parley.node.http.authentication;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.OpenConnections;
import dev.parley.node.http.server.RateLimiter;
import dev.parley.protocol.Address;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/// Charges signed calls to the rate limits of their users and IP addresses. Thread-safe.
public final class UserRateLimits {

  /// The tokens that a rejected request costs its IP address, plus a charge for its body.
  private static final int REJECTION_TOKENS = 10;

  private static final int BODY_BYTES_PER_TOKEN = 256;

  private final RateLimiter perAddress;
  private final RateLimiter perIp;
  private final ClientIp clientIp;
  private final boolean isPrivate;
  private final Predicate<Address> isMember;

  /// A rate-limit key per user and IP address, so that the thief of a key cannot exhaust the tokens
  /// that its owner needs for a lock-out.
  private record UserAtIp(Address user, Object ip) {}

  /// @param isPrivate whether the node is private: then a user has a rate limit at each IP address
  /// @param isMember whether a user is known to be in the private network
  public UserRateLimits(
      RateLimiter perAddress,
      RateLimiter perIp,
      ClientIp clientIp,
      boolean isPrivate,
      Predicate<Address> isMember) {
    this.perAddress = perAddress;
    this.perIp = perIp;
    this.clientIp = clientIp;
    this.isPrivate = isPrivate;
    this.isMember = isMember;
  }

  /// Takes one token from the user. The pieces of a file are free, since they must not delay the
  /// user's messages.
  ///
  /// A record's signature does not identify the sender, since every reader can replay it. Such a
  /// call therefore only requires a token, which [#chargeNewRecord] takes, and its connection is
  /// not attributed to the author.
  void chargeRequest(AuthenticatedCall call) {
    if (!call.credentials().isFresh() || call.endpoint().transfersPieces()) {
      return;
    }
    if (call.endpoint().access() == Endpoint.Access.RECORD) {
      perAddress.requireToken(keyOfUser(call), "address", call.response());
    } else {
      charge(call, 1);
    }
  }

  /// Takes one token from the author of a record that the call has newly stored.
  public void chargeNewRecord(AuthenticatedCall call) {
    Object user = keyOfUser(call);
    perAddress.overdraw(user, 1);
    if (!call.response().headWritten()) {
      perAddress.putHeaders(user, call.response());
    }
  }

  /// Charges a batch request to the rate limits of both the user and the IP address, since user
  /// keys are free to create.
  ///
  /// @param requests the batch's weight, including the one request already charged
  public void chargeBatch(AuthenticatedCall call, int requests) {
    if (requests > 1) {
      perIp.charge(clientIp.of(call.exchange()), requests - 1, "IP address", call.response());
      charge(call, requests - 1);
    }
  }

  /// Charges a request's worst-case work to the rate limits in advance, overdrawing them if
  /// necessary. Otherwise any number of such requests could run concurrently.
  ///
  /// @return a callback that refunds the unused tokens
  public IntConsumer chargeWork(AuthenticatedCall call, int tokens) {
    Object ip = clientIp.of(call.exchange());
    Object user = keyOfUser(call);
    perIp.overdraw(ip, tokens);
    perAddress.overdraw(user, tokens);
    return unused -> {
      perIp.giveBack(ip, unused);
      perAddress.giveBack(user, unused);
    };
  }

  /// At a private node, penalizes the IP address if the call is rejected, unless a member has sent
  /// it. A body must be read and hashed before authentication, so its cost is charged afterwards,
  /// and later bodies are then rejected unread.
  void penalizeRejection(HttpCall call, Address claimed) {
    if (!isPrivate) {
      return;
    }
    call.exchange()
        .onError(code -> {
          boolean mayBeForged = code.status() <= 401;
          if (mayBeForged || code.status() < 500 && !isMember.test(claimed)) {
            int tokens = REJECTION_TOKENS + call.body().length / BODY_BYTES_PER_TOKEN;
            perIp.overdraw(clientIp.of(call.exchange()), tokens);
          }
        });
  }

  /// Takes tokens from the user. The response says how many are left.
  private void charge(AuthenticatedCall call, int tokens) {
    if (isPrivate && isMember.test(call.user())) {
      OpenConnections.usedBy(call.request().connection(), call.user());
    }
    perAddress.charge(keyOfUser(call), tokens, "address", call.response());
  }

  private Object keyOfUser(AuthenticatedCall call) {
    return isPrivate ? new UserAtIp(call.user(), clientIp.of(call.exchange())) : call.user();
  }
}
