package dev.parley.node.http.api;

import dev.parley.node.bus.Conversation;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.Preview;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Candidate;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.QueryParameters;
import dev.parley.node.http.server.HttpCall;
import dev.parley.node.http.server.IdentitiesSize;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Endpoints for the inbox and for identities.
public final class UsersApi {

  /// The identities that cost one rate-limit token. Unlike ops, they need no signature verification
  /// here.
  private static final int IDENTITIES_PER_TOKEN = 16;

  /// The size of an inbox page beyond which its remaining entries omit their message previews.
  static final int FULL_INBOX_BYTES = 640 * 1024;

  private final UserRateLimits rateLimits;
  private final ReaderClient reader;
  private final P2pClient network;
  private final RecordSubmitter submitter;

  public UsersApi(
      UserRateLimits rateLimits,
      ReaderClient reader,
      P2pClient network,
      RecordSubmitter submitter) {
    this.rateLimits = rateLimits;
    this.reader = reader;
    this.network = network;
    this.submitter = submitter;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.CONVERSATIONS, this::conversations);
    handlers.onRecord(Endpoint.PUBLISH_IDENTITY, this::publish);
    handlers.onRequest(Endpoint.IDENTITY, this::identity);
    handlers.onRequest(Endpoint.IDENTITIES, this::identities);
  }

  private void conversations(AuthenticatedCall call) {
    QueryParameters query = call.query();
    Bytes after = query.cursor("after", ConversationsPage.CURSOR_LENGTH);
    call.then(
        reader.ask(new Query.Conversations(call.user(), query.only(), query.limit(), after)),
        page -> call.answer(200, json(page)));
  }

  public static JsonWriter json(ConversationsPage page) {
    JsonWriter json = new JsonWriter(expectedSize(page));
    json.object().name("conversations").array();
    for (Conversation one : page.conversations()) {
      writeConversation(json, one, json.size() < FULL_INBOX_BYTES);
    }
    json.endArray().name("next");
    return (page.next() == null ? json.nullValue() : json.hex(page.next())).end();
  }

  /// Writes one inbox entry.
  ///
  /// @param withMessage false to omit the preview of the newest message
  private static void writeConversation(
      JsonWriter json, Conversation conversation, boolean withMessage) {
    json.object().field("chat_id", conversation.chat());
    json.field("kind", conversation.kind().toString());
    if (conversation.peer() != null) {
      json.field("peer", conversation.peer());
    } else {
      json.field("title", conversation.title());
    }
    json.field("accepted", conversation.accepted());
    Preview last = conversation.last();
    if (last != null) {
      json.name("last_hlc").decimal(last.hlc());
      if (withMessage && last.message() != null) {
        ApiJson.writeMessage(json.name("last"), last.message());
      }
    }
    json.field("unread", conversation.unread());
    json.field("unread_capped", conversation.unreadCapped());
    json.name("read_position").decimal(conversation.readPosition());
    ApiJson.writePosition(json, "peer_read", conversation.peerRead());
    json.end();
  }

  private static int expectedSize(ConversationsPage page) {
    int size = 64;
    for (Conversation conversation : page.conversations()) {
      Preview last = conversation.last();
      size += 512 + (last == null ? 0 : 512 + 4 * last.contentBytes() / 3);
    }
    return Math.min(size, FULL_INBOX_BYTES);
  }

  private Stream<Candidate> publish(HttpCall request, Signed signed) {
    Identity identity = Identity.of(blob(request.body()), signed);
    return Stream.of(
        Candidate.of(
            identity,
            call ->
                submitter.submit(
                    call, identity, (json, outcome) -> json.name("hlc").decimal(outcome.hlc()))));
  }

  static Bytes blob(byte[] body) {
    Bytes blob = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        if (!field.equals("blob")) {
          throw in.unknown();
        }
        blob = in.base64(Limits.BLOB_BYTES);
      }
      return in.required(blob, "blob");
    }
  }

  private void identity(AuthenticatedCall call) {
    call.validateQuery();
    Address user = call.addressParameter("address");
    call.then(
        identityOf(user),
        identity -> {
          if (identity == null) {
            throw HttpError.by(Refusal.NOT_FOUND);
          }
          JsonWriter json = new JsonWriter(jsonBytes(identity));
          ApiJson.writeIdentity(json, identity);
          call.answer(200, json);
        });
  }

  private void identities(AuthenticatedCall call) {
    call.validateQuery();
    IdentitiesBody body = IdentitiesBody.read(call.body());
    List<Hash> keys = body.keys();
    rateLimits.chargeBatch(call, keys.size() / IDENTITIES_PER_TOKEN);
    call.then(
        identitiesOf(keys),
        found -> {
          List<Identity> updated =
              found.stream().map(Identity.class::cast).filter(body::isNew).toList();
          JsonWriter json =
              new JsonWriter(64 + updated.stream().mapToInt(UsersApi::jsonBytes).sum());
          json.object().name("identities").array();
          updated.forEach(identity -> ApiJson.writeIdentity(json, identity));
          call.answer(200, json.endArray().end());
        });
  }

  private static int jsonBytes(Identity identity) {
    return IdentitiesSize.jsonBytes(identity.contentBytes());
  }

  /// Loads identities, and fetches the missing ones from the peers in one query.
  private Future<List<SignedRecord>> identitiesOf(List<Hash> keys) {
    return reader
        .records(Domain.IDENTITY, keys)
        .compose(stored -> {
          Set<Hash> here = stored.stream().map(SignedRecord::key).collect(Collectors.toSet());
          List<Hash> missing = keys.stream().filter(key -> !here.contains(key)).toList();
          return missing.isEmpty()
              ? Future.succeededFuture(stored)
              : network
                  .fetch(Domain.IDENTITY, missing)
                  .compose(fetched ->
                      fetched
                          ? reader.records(Domain.IDENTITY, keys)
                          : Future.succeededFuture(stored));
        });
  }

  /// Asks the peers if the identity is not here: the node may still be catching up.
  private Future<@Nullable Identity> identityOf(Address user) {
    Query.IdentityOf query = new Query.IdentityOf(user);
    return reader
        .identityOf(query)
        .compose(stored ->
            stored != null
                ? Future.succeededFuture(stored)
                : network
                    .fetch(Domain.IDENTITY, Ids.identity(user))
                    .compose(fetched ->
                        fetched ? reader.identityOf(query) : Future.succeededFuture(null)));
  }
}
