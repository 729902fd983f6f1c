package dev.parley.node.http.request;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.regex.Pattern;

/// The values of the five signature headers. They are well-formed and for this node or a sibling,
/// but the signature is not verified yet.
///
/// @param node the node for which the request is signed
/// @param isForSibling whether that is one of the [Siblings], and not this node
/// @param receivedMs the node's time when the request arrived
public record Credentials(
    Address user,
    long ts,
    NodeId node,
    boolean isForSibling,
    int version,
    Signature signature,
    long receivedMs) {

  public static final String ALLOWED_HEADERS =
      "X-User, X-Ts, X-Node, X-Sig, X-Sig-Version, Content-Type, If-None-Match, Last-Event-ID,"
          + " X-Request-Id, X-Page-Code, X-Written, X-Clock-Correction";

  private static final CharSequence X_USER = HttpHeaders.createOptimized("X-User");
  private static final CharSequence X_TS = HttpHeaders.createOptimized("X-Ts");
  private static final CharSequence X_NODE = HttpHeaders.createOptimized("X-Node");
  private static final CharSequence X_SIG = HttpHeaders.createOptimized("X-Sig");
  private static final CharSequence X_SIG_VERSION = HttpHeaders.createOptimized("X-Sig-Version");

  private static final CharSequence X_CLOCK_CORRECTION =
      HttpHeaders.createOptimized("X-Clock-Correction");

  /// Milliseconds, with few enough digits that no sum overflows.
  private static final Pattern CORRECTION = Pattern.compile("-?[0-9]{1,15}");

  /// Whether a request has a signature header. Used for endpoints where signing is optional.
  public static boolean areIn(MultiMap headers) {
    return headers.contains(X_SIG);
  }

  public static Credentials of(MultiMap headers, Siblings siblings, long nowMs) {
    String user = required(headers, X_USER);
    String ts = required(headers, X_TS);
    String node = required(headers, X_NODE);
    String signature = required(headers, X_SIG);
    String version = required(headers, X_SIG_VERSION);

    Address address = address(user);
    long time = time(ts);
    Signature parsedSignature = signature(signature);
    int parsedVersion = version(version);
    NodeId signedFor = siblings.find(node);
    if (signedFor == null) {
      throw HttpError.because(ErrorCode.WRONG_NODE, "X-Node must be " + siblings.self());
    }
    boolean isForSibling = !signedFor.equals(siblings.self());
    return new Credentials(
        address, time, signedFor, isForSibling, parsedVersion, parsedSignature, nowMs);
  }

  /// Whether the signed time is near the time of arrival.
  public boolean isFresh() {
    return isFresh(ts, receivedMs);
  }

  /// Whether the signed time is too old. Such a record is accepted if it is stored already.
  public boolean isLate() {
    return ts < receivedMs && !isFresh();
  }

  /// Returns how far the node's clock was ahead of the device's own, which is the signed time
  /// without the client's correction. A malformed correction is ignored, since it serves only
  /// monitoring.
  public long clockSkewMs(MultiMap headers) {
    String correction = headers.get(X_CLOCK_CORRECTION);
    boolean isCorrected = correction != null && CORRECTION.matcher(correction).matches();
    return receivedMs - ts + (isCorrected ? Long.parseLong(correction) : 0);
  }

  /// Whether a signed time is within the window around now.
  public static boolean isFresh(long ts, long nowMs) {
    // Both timestamps are positive, so their difference cannot overflow.
    return Math.abs(ts - nowMs) <= Limits.REQUEST_WINDOW_MS;
  }

  /// Converts the headers to the [Signed] part of a record that has no hlc yet.
  public Signed toSigned() {
    return new Signed(user, ts, node, version, signature, 0);
  }

  private static String required(MultiMap headers, CharSequence name) {
    String value = headers.get(name);
    if (value == null) {
      throw HttpError.because(ErrorCode.MISSING_HEADER, name + " is missing");
    }
    return value;
  }

  private static Address address(String text) {
    try {
      return Address.parse(text);
    } catch (MalformedException malformed) {
      throw HttpError.invalid(X_USER.toString(), malformed.reason());
    }
  }

  private static long time(String text) {
    try {
      return Hlc.parse(text, X_TS.toString());
    } catch (MalformedException malformed) {
      throw HttpError.invalid(X_TS.toString(), "must be milliseconds since the epoch");
    }
  }

  private static Signature signature(String text) {
    try {
      return Signature.parse(text);
    } catch (MalformedException malformed) {
      throw HttpError.because(ErrorCode.BAD_SIGNATURE, "X-Sig " + malformed.reason());
    }
  }

  private static int version(String text) {
    return switch (text) {
      case "1" -> SigningString.PLAIN;
      case "2" -> SigningString.PERSONAL_SIGN;
      default ->
          throw HttpError.because(
              ErrorCode.UNSUPPORTED_SIG_VERSION, "X-Sig-Version must be 1 or 2");
    };
  }

  /// The error for a signed time outside the window.
  public HttpError stale() {
    return HttpError.because(
        ErrorCode.STALE_TIMESTAMP,
        "X-Ts must be within "
            + Limits.REQUEST_WINDOW_MS / 1_000
            + " s of this node's time, "
            + receivedMs);
  }
}
