package dev.parley.node.http.operator;

import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Compaction;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Submission;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.codec.JsonReader;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/// The endpoints by which `parley export`, `import` and `compact` use a running node.
public final class DataApi {

  /// The maximum number of records per request.
  public static final int MAX_RECORDS = 512;

  private static final String RECORDS = "records";

  private final Vertx vertx;
  private final Addresses addresses;
  private final ReaderClient reader;
  private final Signatures signatures;
  private final OperatorAccess access;

  public DataApi(
      Vertx vertx,
      Addresses addresses,
      ReaderClient reader,
      Signatures signatures,
      OperatorAccess access) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.reader = reader;
    this.signatures = signatures;
    this.access = access;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.EXPORT_RECORDS, this::exportRecords);
    handlers.onRequest(Endpoint.IMPORT_RECORDS, this::importRecords);
    handlers.onRequest(Endpoint.COMPACT, this::compact);
    handlers.onRequest(Endpoint.COMPACTION, this::compaction);
  }

  private void exportRecords(AuthenticatedCall call) {
    if (!access.admitsMachine(call)) {
      return;
    }
    String after = call.query().text("after");
    if (after == null) {
      throw HttpError.invalid("after", "is required");
    }
    call.then(
        reader.ask(new Query.Arrivals(after)),
        page -> {
          if (page.cursor() == null) {
            throw HttpError.invalid("after", "is too old, or is not a cursor of this database");
          }
          JsonWriter json = new JsonWriter(1_024).object().name(RECORDS).array();
          page.entries().forEach(entry -> json.string(encode(entry.record())));
          json.endArray().field("cursor", page.cursor()).field("more", page.more());
          call.answer(200, json.end());
        });
  }

  /// Imports records. The call is idempotent, so it needs no replay protection.
  private void importRecords(AuthenticatedCall call) {
    if (!access.admitsMachine(call)) {
      return;
    }
    List<SignedRecord> records = records(call.body());
    call.then(
        vertx.executeBlocking(() -> records.stream().allMatch(signatures::verify), false),
        allSigned -> {
          if (!allSigned) {
            throw HttpError.invalid(RECORDS, "has an entry that its author has not signed");
          }
          call.then(store(records), outcomes -> call.answer(200, json(outcomes)));
        });
  }

  private static List<SignedRecord> records(byte[] body) {
    List<SignedRecord> records = null;
    try (JsonReader in = JsonReader.open(body, HttpError::invalid)) {
      for (String name = in.nextField(); name != null; name = in.nextField()) {
        if (!name.equals(RECORDS)) {
          throw in.unknown();
        }
        records = in.strings(MAX_RECORDS, DataApi::decode);
      }
      return in.required(records, RECORDS);
    }
  }

  /// An entry of a list of records is the record's kind, a colon, and its CBOR in base64.
  public static String encode(SignedRecord record) {
    return record.domain().kind()
        + ":"
        + Base64.getEncoder().encodeToString(RecordCodec.encode(record));
  }

  public static SignedRecord decode(String entry) {
    int colon = entry.indexOf(':');
    try {
      Domain domain = Domain.ofKind(entry.substring(0, Math.max(0, colon)));
      return RecordCodec.decode(domain, Base64.getDecoder().decode(entry.substring(colon + 1)));
    } catch (MalformedException | IllegalArgumentException _) {
      throw new MalformedException("is not a well-formed record");
    }
  }

  private Future<Outcomes> store(List<SignedRecord> records) {
    Submission submission = new Submission(records, Submission.Source.REPLICA, true);
    return vertx.eventBus().<Outcomes>request(addresses.writer(), submission).map(Message::body);
  }

  private static JsonWriter json(Outcomes outcomes) {
    JsonWriter json = new JsonWriter(1_024).object().name("outcomes").array();
    outcomes.outcomes().forEach(outcome -> json.string(name(outcome)));
    return json.endArray().end();
  }

  private static String name(Outcome outcome) {
    Enum<?> result = outcome.refusal() == null ? outcome.status() : outcome.refusal();
    return result.name().toLowerCase(Locale.ROOT);
  }

  private void compact(AuthenticatedCall call) {
    if (access.admitsOnce(call)) {
      SmallBody.empty(call);
      answer(call, 202, new Compaction.Request(true));
    }
  }

  private void compaction(AuthenticatedCall call) {
    if (access.admits(call)) {
      answer(call, 200, new Compaction.Request(false));
    }
  }

  private void answer(AuthenticatedCall call, int status, Compaction.Request request) {
    call.then(
        vertx.eventBus().<Compaction>request(addresses.compaction(), request).map(Message::body),
        state -> {
          JsonWriter json = new JsonWriter(128).object().field("running", state.running());
          json.field("percent", state.percent()).field("bytes_before", state.bytesBefore());
          json.field("bytes_after", state.bytesAfter());
          if (state.failure() != null) {
            json.field("failure", state.failure());
          }
          call.answer(status, json.end());
        });
  }
}
