package dev.parley.http.api;

import dev.parley.bus.ReaderClient;
import dev.parley.bus.Refusal;
import dev.parley.http.server.Authenticator;
import dev.parley.http.server.Endpoint;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.SignedRecord;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Consumer;

/** The endpoint {@code GET /records}, by which authors check whether a message or op is stored. */
public final class RecordsApi {

  private final Authenticator authenticator;
  private final ReaderClient reader;

  public RecordsApi(Authenticator authenticator, ReaderClient reader) {
    this.authenticator = authenticator;
    this.reader = reader;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.RECORD, this::record);
  }

  private void record(HttpCall call) {
    authenticator.requireRequest(call);
    call.query();
    Hash id = call.hashParameter("record_id");
    call.then(
        find(id),
        record -> {
          if (record == null || !record.author().equals(call.credentials().user())) {
            throw HttpError.by(Refusal.NOT_FOUND);
          }
          call.answer(200, json(record));
        });
  }

  private Future<SignedRecord> find(Hash id) {
    return reader
        .record(Domain.MESSAGES, id)
        .compose(
            message ->
                message == null
                    ? reader.record(Domain.MEMBERS, id)
                    : Future.succeededFuture(message));
  }

  private static JsonWriter json(SignedRecord record) {
    Hash chat = record instanceof Message message ? message.chat() : ((MemberOp) record).chat();
    JsonWriter json = new JsonWriter(256).object();
    json.field("record_id", record.key()).field("kind", record.domain().kind());
    json.field("chat_id", chat).field("ts", record.signed().originTs());
    return json.name("hlc").decimal(record.hlc()).end();
  }
}
