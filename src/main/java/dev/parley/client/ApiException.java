package dev.parley.client;

import dev.parley.base.ParleyException;
import dev.parley.base.Stable;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An error response of the node.
@Stable
public final class ApiException extends ParleyException {

  public interface FieldError {

    String field();

    String message();
  }

  private static final long serialVersionUID = 1;

  private final int status;
  private final String code;
  private final String detail;
  private final transient @Nullable List<FieldError> errors;
  private final @Nullable Duration clockSkew;
  private final transient @Nullable JsonObject problem;

  public ApiException(
      int status,
      String code,
      String detail,
      List<FieldError> errors,
      @Nullable Duration clockSkew) {
    this(status, code, detail, errors, clockSkew, null);
  }

  public ApiException(
      int status,
      String code,
      String detail,
      List<FieldError> errors,
      @Nullable Duration clockSkew,
      @Nullable JsonObject problem) {
    super(
        code.equals("not_invited")
            ? code + ": " + whyNotInvited(problem)
            : describe(status, code, detail, errors, clockSkew));
    this.status = status;
    this.code = code;
    this.detail = detail;
    this.errors = List.copyOf(errors);
    this.clockSkew = clockSkew;
    this.problem = problem;
  }

  public int status() {
    return status;
  }

  /// Returns the stable error code of the API; empty if something other than a node responded.
  public String code() {
    return code;
  }

  /// Returns whether a failure is an error response with this code.
  public static boolean hasCode(@Nullable Throwable failure, String code) {
    return failure instanceof ApiException refusal && refusal.code.equals(code);
  }

  /// Returns whether a request failed because the user is still waiting for an admin's approval.
  public static boolean isWaiting(Throwable failure) {
    return failure instanceof ApiException refusal
        && refusal.code.equals("not_invited")
        && "waiting".equals(refusal.problem().getValue("reason"));
  }

  /// Returns whether a daily rate limit was exceeded, so that an immediate retry cannot succeed.
  public boolean isDailyLimit() {
    return code.equals("rate_limited") && "daily_limit".equals(problem().getValue("reason"));
  }

  /// Returns whether the error is permanent: a retry fails too, even with a new signature.
  public boolean isFinal() {
    boolean isTransient = status == 408 || status == 429 || code.equals("stale_timestamp");
    return status / 100 == 4 && !code.isEmpty() && !isTransient;
  }

  public String detail() {
    return detail;
  }

  /// Returns the invalid fields, if the code is `validation`.
  public List<FieldError> errors() {
    return errors == null ? List.of() : errors;
  }

  /// Returns how far the node's clock is ahead of the local one, if the code is `stale_timestamp`.
  /// A clock must be set: the skew exceeds [ClientOptions#maxClockCorrection], or the request is a
  /// removal or a purge, for which the client does not correct it.
  public @Nullable Duration clockSkew() {
    return clockSkew;
  }

  /// Returns the body of the response: some codes have further fields.
  public JsonObject problem() {
    return problem == null ? new JsonObject() : problem;
  }

  private static String whyNotInvited(@Nullable JsonObject problem) {
    return switch (problem == null ? "" : String.valueOf(problem.getValue("reason"))) {
      case "waiting" -> "you have asked to join, and an admin must still approve that";
      case "replaced" ->
          "this key was locked out or replaced. Ask an admin for a link that replaces it";
      default -> "this network is private, and you are not in it. Ask one of its admins";
    };
  }

  private static String describe(
      int status, String code, String detail, List<FieldError> errors, @Nullable Duration skew) {
    StringBuilder text = new StringBuilder();
    text.append(code.isEmpty() ? "HTTP " + status : code);
    if (!detail.isEmpty()) {
      text.append(": ").append(detail);
    }
    for (FieldError error : errors) {
      text.append("; ").append(error.field()).append(' ').append(error.message());
    }
    if (skew != null) {
      text.append("; this machine's clock is about ")
          .append(skew.abs().toSeconds())
          .append(skew.isNegative() ? " s ahead of" : " s behind")
          .append(" the node's");
    }
    return text.toString();
  }
}
