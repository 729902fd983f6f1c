package dev.parley.node.http.request;

import io.vertx.core.http.HttpMethod;
import java.util.Set;

/// All endpoints: the table for routing, authentication, metrics and tests. The router tries their
/// paths in this order, so the frequent ones come first.
public enum Endpoint {
  // The core: the endpoints of p2p-mes, and the description of the node.
  SEND_TO_DIALOG(HttpMethod.POST, "/dialogs/{peer}/messages", Access.RECORD, "wait"),
  READ_DIALOG(HttpMethod.GET, "/dialogs/{peer}/messages", Access.REQUEST, Range.NAMES),
  CONTROL_DIALOG(HttpMethod.POST, "/dialogs/{peer}/control", Access.RECORD, "wait"),
  MARK_DIALOG(HttpMethod.POST, "/dialogs/{peer}/messages/read", Access.RECORD, "wait"),
  SEND_TO_GROUP(HttpMethod.POST, "/groups/{chat_id}/messages", Access.RECORD, "wait"),
  READ_GROUP(HttpMethod.GET, "/groups/{chat_id}/messages", Access.REQUEST, Range.NAMES),
  CONTROL_GROUP(HttpMethod.POST, "/groups/{chat_id}/control", Access.RECORD, "wait"),
  MARK_GROUP(HttpMethod.POST, "/groups/{chat_id}/messages/read", Access.RECORD, "wait"),
  CONVERSATIONS(HttpMethod.GET, "/conversations", Access.REQUEST, "limit", "after", "only"),
  OPS(HttpMethod.POST, "/groups/{chat_id}/ops", Access.REQUEST, "wait"),
  LEAVE(HttpMethod.DELETE, "/groups/{chat_id}/membership", Access.RECORD, "wait", "prev"),
  MEMBERS(HttpMethod.GET, "/groups/{chat_id}/members", Access.REQUEST, "limit", "after"),
  PUBLISH_IDENTITY(HttpMethod.PUT, "/identity", Access.RECORD, "wait"),
  IDENTITY(HttpMethod.GET, "/identity/{address}", Access.REQUEST),
  NODE(HttpMethod.GET, "/node", Access.OPEN),

  // Extensions: files, live events, push, calls, private networks and re-uploads.
  FILE_TO_DIALOG(HttpMethod.POST, "/dialogs/{peer}/files", Access.RECORD, "wait"),
  FILE_TO_GROUP(HttpMethod.POST, "/groups/{chat_id}/files", Access.RECORD, "wait"),
  SIGNAL_DIALOG(HttpMethod.POST, "/dialogs/{peer}/signal", Access.RECORD),
  SIGNAL_GROUP(HttpMethod.POST, "/groups/{chat_id}/signal", Access.RECORD),
  READ_PIECE(HttpMethod.GET, "/files/{author}/{file_id}/pieces/{index}", Access.REQUEST),
  PUT_PIECE(HttpMethod.PUT, "/files/{author}/{file_id}/pieces/{index}", Access.REQUEST),
  READ_LIST(HttpMethod.GET, "/files/{author}/{file_id}/list", Access.REQUEST),
  PUT_LIST(HttpMethod.PUT, "/files/{author}/{file_id}/list", Access.REQUEST),
  FILE_STATE(HttpMethod.GET, "/files/{author}/{file_id}", Access.REQUEST),
  READ_OPS(
      HttpMethod.GET, "/groups/{chat_id}/ops", Access.REQUEST, "limit", "after", "ancestors_of"),
  INVITATIONS(HttpMethod.GET, "/groups/{chat_id}/invitations", Access.REQUEST, "limit", "after"),
  IDENTITIES(HttpMethod.POST, "/identities", Access.REQUEST),
  RECOVERY(HttpMethod.POST, "/recovery", Access.REQUEST),
  COMPARE(HttpMethod.POST, "/compare", Access.REQUEST),
  REUPLOAD(HttpMethod.POST, "/records", Access.REQUEST),
  MISSING_RECORDS(HttpMethod.POST, "/records/missing", Access.REQUEST),
  RECORD(HttpMethod.GET, "/records/{record_id}", Access.REQUEST),
  EVENTS(HttpMethod.GET, "/events", Access.REQUEST, "after", "max_missed", "poll"),
  SUBSCRIPTIONS(HttpMethod.GET, "/push", Access.REQUEST),
  SUBSCRIBE(HttpMethod.POST, "/push", Access.REQUEST),
  MUTE(HttpMethod.PUT, "/push", Access.REQUEST),
  UNSUBSCRIBE(HttpMethod.DELETE, "/push/{id}", Access.REQUEST),
  TEST_PUSH(HttpMethod.POST, "/push/{id}/test", Access.REQUEST),
  ICE(HttpMethod.GET, "/ice", Access.REQUEST),
  NETWORK(HttpMethod.GET, "/network", Access.REQUEST),
  STORAGE(HttpMethod.GET, "/network/storage", Access.REQUEST, "limit", "standing"),
  UNUSED_GROUPS(
      HttpMethod.GET, "/network/unused-groups/{address}", Access.REQUEST, "limit", "after"),
  LISTED_GROUPS(HttpMethod.GET, "/network/groups", Access.REQUEST, "limit", "after"),
  CREATE_LISTED(HttpMethod.POST, "/network/groups", Access.REQUEST),
  JOIN_LISTED(HttpMethod.POST, "/network/groups/{chat_id}/join", Access.REQUEST, "wait"),
  SUCCESSORS(HttpMethod.GET, "/network/successors", Access.REQUEST, "limit", "after"),
  INVITATION(HttpMethod.GET, "/invitation", Access.REQUEST, "group", "identity_suffix"),
  JOIN(HttpMethod.POST, "/join", Access.REQUEST, "wait"),
  GUESTS(HttpMethod.POST, "/guests", Access.REQUEST),

  // Operations and pages.
  OPERATOR(HttpMethod.GET, "/operator", Access.REQUEST),
  OPERATOR_CODE(HttpMethod.POST, "/operator/code", Access.REQUEST),
  ADD_BOOTSTRAP(HttpMethod.POST, "/operator/bootstrap", Access.REQUEST),
  REMOVE_BOOTSTRAP(HttpMethod.DELETE, "/operator/bootstrap/{peer_id}", Access.REQUEST),
  BLOCK(HttpMethod.POST, "/operator/blocked", Access.REQUEST),
  UNBLOCK(HttpMethod.DELETE, "/operator/blocked/{peer_id}", Access.REQUEST),
  BLOCKED_USERS(HttpMethod.GET, "/operator/blocked-users", Access.REQUEST),
  BLOCK_USER(HttpMethod.POST, "/operator/blocked-users", Access.REQUEST),
  UNBLOCK_USER(HttpMethod.DELETE, "/operator/blocked-users/{address}", Access.REQUEST),
  CHECK_STORE(HttpMethod.POST, "/operator/check", Access.REQUEST),
  DELETE_PURGED(HttpMethod.DELETE, "/operator/purged", Access.REQUEST),
  EXPORT_RECORDS(HttpMethod.GET, "/operator/records", Access.REQUEST, "after"),
  IMPORT_RECORDS(HttpMethod.POST, "/operator/records", Access.REQUEST),
  COMPACT(HttpMethod.POST, "/operator/compaction", Access.REQUEST),
  COMPACTION(HttpMethod.GET, "/operator/compaction", Access.REQUEST),
  LOG_LEVEL(HttpMethod.POST, "/operator/log", Access.REQUEST),
  OPERATOR_REPORT(HttpMethod.GET, "/operator/report", Access.REQUEST),
  OPERATOR_ICE(HttpMethod.GET, "/operator/ice", Access.REQUEST),
  STREAM_PROBE(HttpMethod.GET, "/events/probe", Access.OPEN),
  LIVE(HttpMethod.GET, "/health/live", Access.OPEN),
  READY(HttpMethod.GET, "/health/ready", Access.OPEN),
  METRICS(HttpMethod.GET, "/metrics", Access.OPEN),
  OPENAPI(HttpMethod.GET, "/openapi.json", Access.PAGE),
  REFERENCE(HttpMethod.GET, "/api", Access.PAGE),
  REFERENCE_SCRIPT(HttpMethod.GET, "/api/scalar.js", Access.PAGE),
  REFERENCE_SIGNER(HttpMethod.GET, "/api/try.js", Access.PAGE),
  DOCS(HttpMethod.GET, "/docs", Access.PAGE),
  DOCS_PAGE(HttpMethod.GET, "/docs/{chapter}/{page}", Access.PAGE),
  DOCS_SCRIPT(HttpMethod.GET, "/docs.js", Access.PAGE),
  DOCS_SEARCH(HttpMethod.GET, "/docs-search.js", Access.PAGE),
  HOME(HttpMethod.GET, "/", Access.PAGE),
  CLIENT(HttpMethod.GET, "/client/{file}", Access.PAGE),
  WORKER(HttpMethod.GET, "/worker.js", Access.PAGE),
  STYLE(HttpMethod.GET, "/style.css", Access.PAGE),
  ICON(HttpMethod.GET, "/favicon.svg", Access.PAGE);

  /// The authentication that an endpoint requires.
  public enum Access {
    /// No signature is required.
    OPEN,
    /// No signature is required; the endpoint serves a static page or file.
    PAGE,
    /// A signature of the request by the user.
    REQUEST,
    /// A signature of the record or signal that the request creates.
    RECORD
  }

  private static final class Range {
    static final String[] NAMES = {"limit", "after", "from_ts", "to_ts", "order", "to"};
  }

  private final HttpMethod method;
  private final String template;
  private final Access access;
  private final Set<String> query;

  Endpoint(HttpMethod method, String template, Access access, String... query) {
    this.method = method;
    this.template = template;
    this.access = access;
    this.query = Set.of(query);
  }

  public HttpMethod method() {
    return method;
  }

  /// The path, with parameters in braces.
  public String template() {
    return template;
  }

  public Access access() {
    return access;
  }

  /// The names of the allowed query parameters.
  public Set<String> query() {
    return query;
  }

  public boolean isSigned() {
    return access == Access.REQUEST || access == Access.RECORD;
  }

  /// Whether authentication is optional. An authenticated request gets a more detailed response.
  public boolean maySign() {
    return this == NODE || this == READY;
  }

  /// Whether the endpoint administers this node. Its requests must be signed for this node, not for
  /// a sibling.
  public boolean isForOperators() {
    return template.startsWith(OPERATOR.template);
  }

  public boolean acceptsBody() {
    return isSigned() && (method == HttpMethod.POST || method == HttpMethod.PUT);
  }

  /// Whether the body is a piece or a list, and not JSON.
  public boolean acceptsBytes() {
    return this == PUT_PIECE || this == PUT_LIST;
  }

  /// Whether the endpoint reads or writes a file's piece or piece list.
  public boolean transfersPieces() {
    return acceptsBytes() || this == READ_PIECE || this == READ_LIST;
  }

  public boolean storesRecords() {
    return query.contains("wait") || this == REUPLOAD || this == CREATE_LISTED;
  }

  public boolean isHealth() {
    return this == LIVE || this == READY;
  }

  /// Whether a response has texts from several chats. It is never compressed, because of the BREACH
  /// attack: an attacker who writes to a user and sees the length of the encrypted responses could
  /// guess what others wrote. Within one chat, everybody knows all texts.
  public boolean mixesSecrets() {
    return this == CONVERSATIONS;
  }

  public boolean isOperations() {
    return isHealth() || this == METRICS;
  }
}
