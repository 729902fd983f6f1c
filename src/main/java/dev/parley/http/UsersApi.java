package dev.parley.http;

import dev.parley.bus.Conversation;
import dev.parley.bus.ConversationsPage;
import dev.parley.bus.NetworkClient;
import dev.parley.bus.Preview;
import dev.parley.bus.Query;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.Refusal;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Ids;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Consumer;

/** Endpoints for the inbox and for identities. */
final class UsersApi {

  private final Authenticator authenticator;
  private final ReaderClient reader;
  private final NetworkClient network;
  private final RecordSubmitter submitter;

  UsersApi(
      Authenticator authenticator,
      ReaderClient reader,
      NetworkClient network,
      RecordSubmitter submitter) {
    this.authenticator = authenticator;
    this.reader = reader;
    this.network = network;
    this.submitter = submitter;
  }

  void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.CONVERSATIONS, this::conversations);
    actions.put(Endpoint.PUBLISH_IDENTITY, this::publish);
    actions.put(Endpoint.IDENTITY, this::identity);
  }

  private void conversations(HttpCall call) {
    authenticator.requireRequest(call);
    QueryParameters query = call.query();
    Bytes after = query.cursor("after", ConversationsPage.CURSOR_LENGTH);
    call.then(
        reader.conversations(
            new Query.Conversations(call.credentials().user(), query.only(), query.limit(), after)),
        page -> call.answer(200, json(page)));
  }

  private static JsonWriter json(ConversationsPage page) {
    JsonWriter json = new JsonWriter(expectedSize(page));
    json.object().name("conversations").array();
    page.conversations().forEach(one -> RecordJsonWriter.conversation(json, one));
    json.endArray().name("next");
    return (page.next() == null ? json.nothing() : json.hex(page.next())).end();
  }

  private static int expectedSize(ConversationsPage page) {
    int size = 64;
    for (Conversation conversation : page.conversations()) {
      Preview last = conversation.last();
      size += 512 + (last == null ? 0 : 4 * last.control().length() / 3);
    }
    return size;
  }

  private void publish(HttpCall call) {
    Identity identity = Identity.of(blob(call.body()), call.credentials().toSigned());
    submitter.submit(call, identity, (json, outcome) -> json.name("hlc").decimal(outcome.hlc()));
  }

  private static Bytes blob(byte[] body) {
    Bytes blob = null;
    try (JsonReader in = JsonReader.open(body)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "blob" -> blob = in.base64(Limits.BLOB_BYTES);
          default -> throw in.unknown();
        }
      }
      return in.required(blob, "blob");
    }
  }

  private void identity(HttpCall call) {
    authenticator.requireRequest(call);
    call.query();
    Address user = call.addressParameter("address");
    call.then(
        identityOf(user),
        identity -> {
          if (identity == null) {
            throw HttpError.by(Refusal.NOT_FOUND);
          }
          JsonWriter json = new JsonWriter(640);
          RecordJsonWriter.identity(json, identity);
          call.answer(200, json);
        });
  }

  /** Asks the peers if the identity is not here: the node may still be catching up. */
  private Future<Identity> identityOf(Address user) {
    Query.IdentityOf query = new Query.IdentityOf(user);
    return reader
        .identityOf(query)
        .compose(
            stored ->
                stored != null
                    ? Future.succeededFuture(stored)
                    : network
                        .fetch(Domain.IDENTITY, Ids.identity(user))
                        .compose(
                            fetched ->
                                fetched ? reader.identityOf(query) : Future.succeededFuture(null)));
  }
}
