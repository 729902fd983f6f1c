package dev.parley.node.http.authentication;

import dev.parley.crypto.Signatures;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.OpenConnections;
import dev.parley.node.http.server.RateLimiter;
import dev.parley.protocol.Address;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.signal.Signal;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates HTTP requests by their signatures, and then applies the per-user rate limit.
 *
 * <p>There are no sessions. A client signs either the request (method, path, query and body hash)
 * or the record that the request creates, which peers can then verify too. Authorization is
 * separate: access control decides who may use the node, and the store who may use a chat. Runs on
 * the request's event loop.
 */
public final class Authenticator {

  /** A control-flow exception that aborts an endpoint once it has verified its record. */
  private static final class Verified extends RuntimeException {
    private static final long serialVersionUID = 1;

    Verified() {
      super(null, null, false, false);
    }
  }

  private final Signatures signatures;
  private final RateLimiter perAddress;
  private final RateLimiter perIp;
  private final ClientIp clientIp;
  private final boolean isPrivate;
  private final Predicate<Address> isMember;

  /**
   * A rate-limit key per user and IP address, so that the thief of a key cannot exhaust the tokens
   * that its owner needs for a lock-out.
   */
  private record UserAtIp(Address user, Object ip) {}

  /**
   * @param isPrivate whether the node is private: then a user has a rate limit at each IP address
   * @param isMember whether a user is known to be in the private network
   */
  public Authenticator(
      Signatures signatures,
      RateLimiter perAddress,
      RateLimiter perIp,
      ClientIp clientIp,
      boolean isPrivate,
      Predicate<Address> isMember) {
    this.isMember = isMember;
    this.isPrivate = isPrivate;
    this.signatures = signatures;
    this.perAddress = perAddress;
    this.perIp = perIp;
    this.clientIp = clientIp;
  }

  /** Throws unless the user signed the request. Returns the signed bytes. */
  public byte[] requireRequest(HttpCall call) {
    byte[] text = verifyRequest(call);
    charge(call, 1);
    return text;
  }

  /**
   * Authenticates a request for a file's piece or piece list. Only the per-IP rate limit applies,
   * so that a large file does not exhaust the user's tokens for messages.
   */
  public void requirePieceRequest(HttpCall call) {
    verifyRequest(call);
  }

  /**
   * Throws unless the user signed the call, and has no other effect.
   *
   * @param endpoint if a record is signed, only its endpoint can build it from the request. It then
   *     runs until it has verified the record, which it must do before anything else
   */
  public void verifyOnly(HttpCall call, Consumer<HttpCall> endpoint) {
    if (call.endpoint().access() != Endpoint.Access.RECORD) {
      verifyRequest(call);
      return;
    }
    call.exchange().verifiesOnly(true);
    try {
      endpoint.accept(call);
    } catch (Verified verified) {
      return;
    } finally {
      call.exchange().verifiesOnly(false);
    }
    throw new IllegalStateException(call.endpoint() + " did not verify its record first");
  }

  private byte[] verifyRequest(HttpCall call) {
    Credentials claimed = call.credentials();
    byte[] text =
        SigningString.ofHashedRequest(
            call.request().method().name(),
            call.exchange().routed().signedTarget(),
            claimed.user(),
            claimed.ts(),
            claimed.node().toString(),
            call.bodyHash());
    if (!signatures.signedBy(claimed.user(), claimed.version(), text, claimed.signature())) {
      throw HttpError.because(
          ErrorCode.BAD_SIGNATURE, "X-Sig is not a valid signature of this request by X-User");
    }
    return text;
  }

  /** Throws unless the record's author signed it. */
  public void requireRecord(HttpCall call, SignedRecord record) {
    if (!isSigned(record)) {
      throw notSigned(call);
    }
    chargeWrite(call);
  }

  /** Throws unless the signal is fresh, and its author signed it. */
  public void requireSignal(HttpCall call, Signal signal) {
    if (!call.credentials().isFresh()) {
      throw call.credentials().stale();
    }
    if (!signatures.verify(signal)) {
      throw HttpError.because(
          ErrorCode.BAD_SIGNATURE, "X-Sig is not a valid signature of this signal by X-User");
    }
    chargeWrite(call);
  }

  /** The error for a wrong signature, which may also be due to a wrong clock. */
  public static HttpError notSigned(HttpCall call) {
    return call.credentials().isFresh()
        ? HttpError.because(
            ErrorCode.BAD_SIGNATURE, "X-Sig is not a valid signature of this record by X-User")
        : call.credentials().stale();
  }

  /**
   * Takes a rate limit token for a verified record. An old record costs nothing: otherwise others
   * could replay it to use up its author's tokens.
   */
  public void chargeWrite(HttpCall call) {
    if (call.exchange().verifiesOnly()) {
      throw new Verified();
    }
    if (call.credentials().isFresh()) {
      charge(call, 1);
    }
  }

  /**
   * Charges a batch request to the rate limits of both the user and the IP address, since user keys
   * are free to create.
   *
   * @param requests the batch's weight, including the one request already charged
   */
  public void chargeBatch(HttpCall call, int requests) {
    if (requests > 1) {
      perIp.charge(clientIp.of(call.request()), requests - 1, "IP address", call.response());
      charge(call, requests - 1);
    }
  }

  /**
   * Charges a request's worst-case work to the rate limits in advance, overdrawing them if
   * necessary. Otherwise any number of such requests could run concurrently.
   *
   * @return a callback that refunds the unused tokens
   */
  public IntConsumer chargeWork(HttpCall call, int tokens) {
    Object ip = clientIp.of(call.request());
    Object user = keyOfUser(call);
    perIp.overdraw(ip, tokens);
    perAddress.overdraw(user, tokens);
    return unused -> {
      perIp.giveBack(ip, unused);
      perAddress.giveBack(user, unused);
    };
  }

  /** Takes tokens from the IP address of a call that was rejected, even if it has too few. */
  public void penalize(HttpCall call, int tokens) {
    perIp.overdraw(clientIp.of(call.request()), tokens);
  }

  /** Takes rate limit tokens from the verified user. The response says how many are left. */
  void charge(HttpCall call, int tokens) {
    Address user = call.credentials().user();
    if (isPrivate && isMember.test(user)) {
      OpenConnections.usedBy(call.request().connection(), user);
    }
    perAddress.charge(keyOfUser(call), tokens, "address", call.response());
  }

  private Object keyOfUser(HttpCall call) {
    Address user = call.credentials().user();
    return isPrivate ? new UserAtIp(user, clientIp.of(call.request())) : user;
  }

  public boolean isSigned(SignedRecord record) {
    return signatures.verify(record);
  }

  /** Recovers the address that has signed a text; null if the signature is invalid. */
  public @Nullable Address signerOf(byte[] text, Signature signature) {
    return signatures.signerOf(text, signature);
  }
}
