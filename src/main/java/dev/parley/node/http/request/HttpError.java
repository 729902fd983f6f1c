package dev.parley.node.http.request;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Conditions;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.eventbus.ReplyException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An error response. It has no stack trace, so it is cheap to throw.
public final class HttpError extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final ErrorCode code;
  private final @Nullable String field;
  private final int retryAfterSeconds;

  /// Further fields of the response, by name.
  private final transient Map<String, List<String>> lists;

  /// A machine-readable subcode of the error.
  private final @Nullable String reason;

  private HttpError(ErrorCode code, @Nullable String field, String detail, int retryAfterSeconds) {
    this(code, field, detail, retryAfterSeconds, Map.of(), null);
  }

  private HttpError(
      ErrorCode code,
      @Nullable String field,
      String detail,
      int retryAfterSeconds,
      Map<String, List<String>> lists,
      @Nullable String reason) {
    super(detail, null, false, false);
    this.code = code;
    this.field = field;
    this.retryAfterSeconds = retryAfterSeconds;
    this.lists = lists;
    this.reason = reason;
  }

  /// Returns a copy with a `reason`, a machine-readable subcode.
  public HttpError withReason(String word) {
    return new HttpError(code, field, getMessage(), retryAfterSeconds, lists, word);
  }

  public static HttpError because(ErrorCode code, String detail) {
    int retryAfterSeconds =
        switch (code) {
          case OVERLOADED, GROUP_BUSY, NOT_READY -> 1;
          case UNAVAILABLE, STORE_TIMEOUT -> 5;
          case NODE_REMOVED -> 60;
          default -> 0;
        };
    return new HttpError(code, null, detail, retryAfterSeconds);
  }

  /// @param message continues a sentence that begins with the name of the invalid field
  public static HttpError invalid(@Nullable String field, String message) {
    return new HttpError(ErrorCode.VALIDATION, field, message, 0);
  }

  public static HttpError invalid(MalformedException malformed) {
    return invalid(malformed.field(), malformed.reason());
  }

  public static HttpError rateLimited(String whose, long waitNanos) {
    int seconds = (int) Math.min(3_600, 1 + waitNanos / 1_000_000_000L);
    return new HttpError(
        ErrorCode.RATE_LIMITED, null, "too many requests by this " + whose, seconds);
  }

  public static HttpError tooMuchWritten(long waitNanos) {
    int seconds = (int) Math.min(3_600, 1 + waitNanos / 1_000_000_000L);
    return new HttpError(
        ErrorCode.RATE_LIMITED, null, "this IP address has written too many bytes", seconds);
  }

  public static HttpError tooManyStreams(String whose) {
    return new HttpError(
        ErrorCode.RATE_LIMITED, null, "too many event streams " + whose + " are open", 30);
  }

  public static HttpError tooManySubscriptions(String detail) {
    return new HttpError(ErrorCode.RATE_LIMITED, null, detail, 3_600);
  }

  /// The error for a record that the store has refused.
  public static HttpError by(Outcome refused) {
    if (refused.unseen().isEmpty()) {
      return by(requireNonNull(refused.refusal()));
    }
    String detail =
        "the op would undo ops that are not its ancestors: reference those in unseen too";
    return new HttpError(
        ErrorCode.STALE_PREV,
        null,
        detail,
        0,
        Map.of("unseen", refused.unseen().stream().map(Hash::toHex).toList()),
        null);
  }

  /// The error for a signature that does not verify.
  ///
  /// @param expected the inputs whose signature would be accepted. They must derive from the
  ///   request alone, since the caller is not authenticated. They are sorted, so that their order
  ///   reveals nothing either.
  public static HttpError badSignature(String detail, List<SigningInput> expected) {
    List<SigningInput> sorted =
        expected.stream().sorted(Comparator.comparing(SigningInput::signingString)).toList();
    Map<String, List<String>> lists = new TreeMap<>();
    lists.put("signing_strings", sorted.stream().map(SigningInput::signingString).toList());
    lists.put("signed_contents", sorted.stream().map(SigningInput::contentHex).toList());
    return new HttpError(ErrorCode.BAD_SIGNATURE, null, detail, 0, lists, null);
  }

  /// The error for a message whose conditions do not hold.
  public static HttpError movedOn(List<Conditions.Part> changed) {
    String detail = "nothing is stored: fetch what has changed, and send again";
    return new HttpError(
        ErrorCode.MOVED_ON,
        null,
        detail,
        0,
        Map.of("changed", changed.stream().map(Object::toString).toList()),
        null);
  }

  public static HttpError by(Refusal refusal) {
    return switch (refusal) {
      case INVALID -> invalid("body", "asks for a change that is never valid, whoever signs it");
      case EXISTS -> because(ErrorCode.EXISTS, "you have created this group already");
      case STALE_PREV ->
          because(
              ErrorCode.STALE_PREV,
              "prev must name all heads of the group, and nothing that this node lacks: ask for the"
                  + " heads again");
      case GROUP_BUSY ->
          because(
              ErrorCode.GROUP_BUSY,
              "the change is stored but not applied yet, as the node is recomputing the group: check"
                  + " the group in a moment");
      case GROUP_FROZEN ->
          because(
              ErrorCode.GROUP_FROZEN,
              "the change is not applied, as the group has more ops than fit in this node's memory:"
                  + " create the group again, or tell the node's operator");
      case NOT_MEMBER -> because(ErrorCode.NOT_MEMBER, "you are not a member of this group");
      case REMOVED ->
          because(ErrorCode.NOT_MEMBER, "you are not a member of this group").withReason("removed");
      case NOT_ADMIN ->
          because(ErrorCode.NOT_ADMIN, "you are not an admin of this group, or not senior enough");
      case NOT_FOUND -> because(ErrorCode.NOT_FOUND, "it does not exist");
      case NOT_INVITED -> because(ErrorCode.NOT_INVITED, "this node knows no such invitation");
      case INVITATION_EXPIRED -> because(ErrorCode.INVITATION_ENDED, "the link has expired");
      case INVITATION_USED_UP -> because(ErrorCode.INVITATION_ENDED, "the link is used up");
      case INVITATION_REVOKED -> because(ErrorCode.INVITATION_ENDED, "the link was revoked");
      case INVITER_LEFT ->
          because(ErrorCode.INVITATION_ENDED, "the link's creator is no longer a member");
      case NEWCOMER_REMOVED, NEW_KEY_NEEDED ->
          because(
              ErrorCode.INVITATION_ENDED,
              "you were removed, or have left: ask an admin to add you again");
      case GROUP_FULL -> because(ErrorCode.GROUP_FULL, "the group has too many members for a link");
      case TOO_MANY_WAITING ->
          because(
              ErrorCode.INVITATION_ENDED,
              "too many people wait for approval: try again when an admin has answered them");
      case TOO_MANY_JOINS ->
          new HttpError(
                  ErrorCode.RATE_LIMITED, null, "you have joined this group too often today", 3_600)
              .withReason("daily_limit");
      case TOO_MANY_GROUPS ->
          new HttpError(
                  ErrorCode.RATE_LIMITED,
                  null,
                  "you have created too many listed groups today",
                  3_600)
              .withReason("daily_limit");
      case KEY_IN_USE ->
          because(
              ErrorCode.EXISTS,
              "the key is in use: a person, a link and a node each need a new key,"
                  + " and a key must be removed before it is replaced");
      case KEY_RETIRED -> invalid("target", "has named a successor, and is locked out for good");
      case NO_CONSENT -> invalid("terms", "must have the consent of the new key");
      case STALE ->
          because(
              ErrorCode.STALE_TIMESTAMP,
              "X-Ts was too old when this node came to store the record: sign it again");
      case NOT_YET_READ ->
          invalid("position", "is in the future: send the hlc of a message that you have read");
      case QUOTA_EXCEEDED ->
          because(
              ErrorCode.QUOTA_EXCEEDED,
              "this does not fit into your storage in this network: delete some of your files, ask"
                  + " an admin for more, or wait until your old messages expire");
      case TOO_FAST_ABOVE_QUOTA ->
          new HttpError(
                  ErrorCode.RATE_LIMITED,
                  null,
                  "you have used up your storage in this network, so you can write only a little each"
                      + " day: wait a moment, or ask an admin for more",
                  60)
              .withReason("above_quota");
      case TOO_MANY_OPS ->
          new HttpError(
              ErrorCode.RATE_LIMITED, null, "you have changed groups too often today: wait", 60);
      case TOO_MANY_MESSAGES ->
          new HttpError(
              ErrorCode.RATE_LIMITED, null, "you have sent too many messages today: wait", 60);
      case TOO_MANY_UPDATES ->
          new HttpError(
                  ErrorCode.RATE_LIMITED,
                  null,
                  "you have updated your profile or read positions too often today",
                  60)
              .withReason("daily_limit");
      case DISK_LOW ->
          because(
              ErrorCode.DISK_LOW,
              "this node has little free disk space, so it accepts only short texts: tell its"
                  + " operator");
      case DISK_FULL ->
          because(ErrorCode.UNAVAILABLE, "the disk is nearly full").withReason("disk_full");
      case FILE_TOO_LARGE ->
          because(
              ErrorCode.FILE_TOO_LARGE,
              "the file is larger than this network allows: see largest_file in GET /node");
      case FILE_EXISTS ->
          because(
              ErrorCode.EXISTS,
              "you have withdrawn this file, or sent it to another chat or with another size");
      case PURGED ->
          because(
              ErrorCode.PURGED,
              "an admin has purged this message or file, its chat or its author's earlier records,"
                  + " so no node of the network stores it");
      case ERASED -> because(ErrorCode.ERASED, "another message of yours erases this one");
      case EXPIRED -> because(ErrorCode.EXPIRED, "the time in until has passed");
      case NO_FILE ->
          because(
              ErrorCode.NO_FILE,
              "this node has no such file for you: it has expired or was withdrawn, or its record"
                  + " has not arrived yet");
      case WRONG_PIECE ->
          because(ErrorCode.WRONG_PIECE, "the bytes do not match the file's id or its list");
      case WRONG_SIZE ->
          because(ErrorCode.WRONG_PIECE, "the bytes do not fit the size in the file's record");
      case LIST_MISSING -> because(ErrorCode.LIST_MISSING, "send the list before the pieces");
      case OVERLOADED -> because(ErrorCode.OVERLOADED, "the store's queue is full: try again");
      case UNAVAILABLE -> because(ErrorCode.UNAVAILABLE, "the store is not available");
      case INTERNAL ->
          because(ErrorCode.INTERNAL, "the node failed to process this record: its log says why");
    };
  }

  /// The error for a failed request to the store; null if the failure is unexpected.
  public static @Nullable HttpError ofStore(Throwable failure) {
    if (!(failure instanceof ReplyException reply)) {
      return null;
    }
    return switch (reply.failureType()) {
      case RECIPIENT_FAILURE -> refused(reply);
      case NO_HANDLERS -> because(ErrorCode.UNAVAILABLE, "the node's store is not running");
      case TIMEOUT ->
          because(
              ErrorCode.STORE_TIMEOUT,
              "the store did not respond; it may have stored a write: send the same request again");
      case ERROR -> because(ErrorCode.UNAVAILABLE, "the node's store cannot be reached");
    };
  }

  private static @Nullable HttpError refused(ReplyException reply) {
    Refusal refusal = Refusal.of(reply);
    if (refusal == Refusal.UNAVAILABLE) {
      return because(ErrorCode.UNAVAILABLE, String.valueOf(reply.getMessage()));
    }
    return refusal == null ? null : by(refusal);
  }

  public ErrorCode code() {
    return code;
  }

  /// Seconds to wait before another attempt, 0 if that would not help.
  public int retryAfterSeconds() {
    return retryAfterSeconds;
  }

  /// The sentence for people.
  public String detail() {
    return field == null ? getMessage() : field + " " + getMessage();
  }

  /// The error as `application/problem+json` (RFC 9457).
  public JsonWriter toJson() {
    return open().end();
  }

  /// Like [#toJson], but leaves the object open, so that the caller can add fields.
  public JsonWriter open() {
    JsonWriter json = new JsonWriter(256).object();
    json.field("type", "urn:parley:error:" + code).field("title", code.title());
    json.field("status", code.status()).field("code", code.toString());
    json.field("detail", detail());
    if (field != null) {
      json.name("errors").array().object().field("field", field).field("message", getMessage());
      json.end().endArray();
    }
    return writeDetails(json);
  }

  /// Writes the error's optional fields: its `reason`, and its lists.
  public JsonWriter writeDetails(JsonWriter json) {
    if (reason != null) {
      json.field("reason", reason);
    }
    lists.forEach((name, entries) -> {
      json.name(name).array();
      entries.forEach(json::string);
      json.endArray();
    });
    return json;
  }

  @Override
  public String getMessage() {
    return requireNonNull(super.getMessage());
  }
}
