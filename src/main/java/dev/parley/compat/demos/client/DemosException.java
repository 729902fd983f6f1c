package dev.parley.compat.demos.client;

import io.vertx.core.json.JsonObject;
import java.time.Duration;

/// An error response from a Demos server, with a human-readable message.
public final class DemosException extends RuntimeException {

  private static final long serialVersionUID = 1;
  private static final int MAX_TEXT = 512;
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private final String code;
  private final String details;
  private final Duration retryAfter;
  private final boolean signaling;

  private DemosException(String code, String details, Duration retryAfter, boolean signaling) {
    super(explained(code, details, retryAfter), null, false, false);
    this.code = code;
    this.details = details;
    this.retryAfter = retryAfter;
    this.signaling = signaling;
  }

  /// Reads an error frame; signaling and L2PS use different names for the fields.
  static DemosException of(JsonObject frame) {
    JsonObject payload = DemosFrameReader.payload(frame);
    String type = DemosFrameReader.text(payload, "errorType");
    String code = type.isEmpty() ? DemosFrameReader.text(payload, "code") : type;
    String details = DemosFrameReader.text(payload, "details");
    String text = details.isEmpty() ? DemosFrameReader.text(payload, "message") : details;
    long wait =
        DemosFrameReader.number(payload, "retryAfterMs")
            .or(() ->
                DemosFrameReader.number(
                    DemosFrameReader.object(payload, "details"), "retryAfterMs"))
            .orElse(0L);
    Duration retryAfter = Duration.ofMillis(Math.clamp(wait, 0, LONGEST_WAIT.toMillis()));
    return new DemosException(shortened(code), shortened(text), retryAfter, !type.isEmpty());
  }

  private static String shortened(String text) {
    return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "…";
  }

  /// Replaces cryptic server errors with messages that users understand.
  private static String explained(String code, String details, Duration retryAfter) {
    return switch (code) {
      case "RATE_LIMITED" ->
          "that was too often for the server; try again in "
              + Math.max(1, retryAfter.plusMillis(999).toSeconds())
              + " s";
      case "QUEUE_FULL" ->
          "too many messages wait for the recipient already; try again when some have been read";
      case "L2PS_DISABLED" -> "the server has switched L2PS messaging off";
      case "L2PS_BACKLOG_FULL" -> "the server is behind with its work; try again in a minute";
      case "CLIENT_ID_TAKEN" ->
          details + ": another program uses it, or messages wait there for somebody else's key";
      default -> explained(code, details);
    };
  }

  private static String explained(String code, String details) {
    if (details.startsWith("Recipient is offline")) {
      return "the recipient is away, and the server keeps no messages for them";
    } else if (details.equals("Registration challenge required")) {
      return "the server accepts no chosen names, only ids that are derived from a key";
    }
    return details.isEmpty() ? code : details;
  }

  /// The delay before a retry, if the server named one.
  static Duration retryAfter(Throwable failure) {
    return failure instanceof DemosException error ? error.retryAfter : Duration.ZERO;
  }

  /// Whether the error came from a signaling server, rather than an L2PS server.
  boolean isOfSignaling() {
    return signaling;
  }

  /// The protocol's name for the error, such as `PEER_NOT_FOUND`.
  public String code() {
    return code;
  }

  /// Returns the server's original error text.
  public String details() {
    return details;
  }

  /// How long to wait before another attempt; zero if the server did not say.
  public Duration retryAfter() {
    return retryAfter;
  }
}
