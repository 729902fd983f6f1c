package dev.parley.node.http.api;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/// The endpoints by which users check whether their records are stored.
public final class RecordsApi {

  /// The maximum number of ids in one request for missing records.
  private static final int MAX_IDS = 2_000;

  private static final int MAX_FILES = 256;

  /// The ids that cost one rate-limit token.
  private static final int IDS_PER_TOKEN = 40;

  /// The rate-limit weight of a file, in ids, since a file also needs a disk lookup.
  private static final int IDS_PER_FILE = 10;

  private final UserRateLimits rateLimits;
  private final ReaderClient reader;
  private final FilesClient files;

  public RecordsApi(UserRateLimits rateLimits, ReaderClient reader, FilesClient files) {
    this.files = files;
    this.rateLimits = rateLimits;
    this.reader = reader;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.RECORD, this::record);
    handlers.onRequest(Endpoint.MISSING_RECORDS, this::missing);
  }

  private void record(AuthenticatedCall call) {
    call.validateQuery();
    Hash id = call.hashParameter("record_id");
    call.then(
        find(id),
        record -> {
          if (record == null || !record.author().equals(call.user())) {
            throw HttpError.by(Refusal.NOT_FOUND);
          }
          call.answer(200, json(record));
        });
  }

  private Future<SignedRecord> find(Hash id) {
    return reader
        .record(Domain.MESSAGES, id)
        .compose(message ->
            message == null ? reader.record(Domain.MEMBERS, id) : Future.succeededFuture(message));
  }

  private void missing(AuthenticatedCall call) {
    call.validateQuery();
    Query.MissingRecords asked = read(call.body(), call.user());
    int ids = asked.messages().size() + asked.ops().size() + IDS_PER_FILE * asked.files().size();
    rateLimits.chargeWork(call, ids / IDS_PER_TOKEN);
    call.then(
        reader.ask(asked),
        missing ->
            call.then(
                lackingFiles(missing),
                lacking -> {
                  JsonWriter json = new JsonWriter(256).object();
                  json.hashes("messages", missing.messages());
                  json.hashes("ops", missing.ops());
                  json.hashes("files", lacking);
                  call.answer(200, json.end());
                }));
  }

  private static Query.MissingRecords read(byte[] body, Address user) {
    List<Hash> messages = List.of();
    List<Hash> ops = List.of();
    List<Hash> files = List.of();
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String field = in.nextField(); field != null; field = in.nextField()) {
        switch (field) {
          case "messages" -> messages = in.strings(MAX_IDS, Hash::parse);
          case "ops" -> ops = in.strings(MAX_IDS, Hash::parse);
          case "files" -> files = in.strings(MAX_FILES, Hash::parse);
          default -> throw in.unknown();
        }
      }
    }
    if (messages.size() + ops.size() + files.size() > MAX_IDS) {
      throw HttpError.invalid("body", "must have at most " + MAX_IDS + " ids");
    }
    return new Query.MissingRecords(user, messages, ops, files, List.of());
  }

  /// Returns the files that have no record or missing pieces. Checks them sequentially, to leave
  /// capacity for uploads.
  private Future<List<Hash>> lackingFiles(Query.MissingRecords missing) {
    List<Hash> lacking = new ArrayList<>(missing.files());
    Future<?> done = Future.succeededFuture();
    for (LiveFile file : missing.live()) {
      done =
          done.compose(_ -> files.state(file))
              .andThen(state -> {
                if (state.succeeded() && !state.result().complete()) {
                  lacking.add(file.ref().id());
                }
              });
    }
    return done.map(lacking);
  }

  private static JsonWriter json(SignedRecord record) {
    Hash chat = record instanceof Message message ? message.chat() : ((MemberOp) record).chat();
    JsonWriter json = new JsonWriter(256).object();
    json.field("record_id", record.key()).field("kind", record.domain().kind());
    json.field("chat_id", chat).field("ts", record.signed().originTs());
    return json.name("hlc").decimal(record.hlc()).end();
  }
}
