package dev.parley.node.http.request;

import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;

/// The stable error codes of the API, with their HTTP status.
public enum ErrorCode {
  VALIDATION(400, "The request is not valid"),
  BAD_REQUEST(400, "The request is not valid HTTP"),
  WRONG_PIECE(400, "The bytes do not belong to the file"),
  MISSING_HEADER(401, "A signature header is missing"),
  BAD_SIGNATURE(401, "Invalid signature"),
  STALE_TIMESTAMP(401, "The timestamp is outside the allowed window"),
  WRONG_NODE(401, "The request was signed for another node"),
  NOT_THIS_NODE(401, "An operator's request has reached another node"),
  UNSUPPORTED_SIG_VERSION(401, "The signature version is not supported"),
  NOT_MEMBER(403, "Only members may do this"),
  NOT_ADMIN(403, "Only admins may do this"),
  NOT_INVITED(403, "Not invited"),
  INVITATION_ENDED(403, "The invite link is not valid"),
  BLOCKED(403, "You are blocked at this node"),
  QUOTA_EXCEEDED(403, "Your storage is full"),
  PURGED(403, "An admin of the network has deleted this"),
  NOT_OPERATOR(403, "Only the node's operators may do this"),
  WRONG_CODE(403, "The code is wrong"),
  FOREIGN_PAGE(403, "The node accepts only local requests"),
  PEERS_REFUSED(403, "The node does not accept this peer on its HTTP port"),
  USER_MISMATCH(403, "The chat id belongs to another creator"),
  NOT_FOUND(404, "Not found"),
  NO_FILE(404, "There is no such file"),
  PIECE_MISSING(404, "The node does not have this part of the file yet"),
  METHOD_NOT_ALLOWED(405, "The method is not allowed here"),
  REQUEST_TIMEOUT(408, "Request timeout"),
  EXISTS(409, "It exists already"),
  LIST_MISSING(409, "The list of pieces must come first"),
  STALE_PREV(409, "The group has changed"),
  GROUP_FROZEN(409, "The group cannot be changed on this node"),
  GROUP_FULL(409, "The group is full"),
  MOVED_ON(409, "A precondition of the message failed"),
  IN_SETTINGS(409, "Only the node's settings can change this"),
  REPEATED(409, "Replayed request"),
  ERASED(410, "You have deleted this message"),
  EXPIRED(410, "The message has disappeared"),
  TOO_LARGE(413, "The body is too large"),
  FILE_TOO_LARGE(413, "The file is too large"),
  URI_TOO_LONG(414, "The request line is too long"),
  UNSUPPORTED_MEDIA_TYPE(415, "The body has the wrong Content-Type"),
  RATE_LIMITED(429, "Too many requests"),
  HEADERS_TOO_LARGE(431, "The headers are too large"),
  INTERNAL(500, "Internal error"),
  PEER_FAILED(502, "The other node failed"),
  GROUP_BUSY(503, "The change is not applied yet"),
  OVERLOADED(503, "The node is busy"),
  UNAVAILABLE(503, "The node cannot store or read records now"),
  NOT_READY(503, "The node is starting or stopping"),
  NODE_REMOVED(503, "This node is not in its network"),
  STORE_TIMEOUT(503, "The node's store timed out"),
  DISK_LOW(507, "The node has little free disk space");

  private final int status;
  private final String title;
  private final String text = name().toLowerCase(Locale.ROOT);

  ErrorCode(int status, String title) {
    this.status = status;
    this.title = title;
  }

  public int status() {
    return status;
  }

  String title() {
    return title;
  }

  /// Returns the name used in JSON.
  @Override
  public String toString() {
    return text;
  }

  /// The code for a request that the HTTP decoder could not read.
  public static ErrorCode ofInvalid(HttpServerRequest request) {
    Throwable cause = request.decoderResult().cause();
    if (cause instanceof io.netty.handler.codec.http.TooLongHttpLineException) {
      return URI_TOO_LONG;
    }
    return cause instanceof io.netty.handler.codec.http.TooLongHttpHeaderException
        ? HEADERS_TOO_LARGE
        : BAD_REQUEST;
  }
}
