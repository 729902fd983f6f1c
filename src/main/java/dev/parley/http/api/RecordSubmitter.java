package dev.parley.http.api;

import dev.parley.bus.Outcome;
import dev.parley.bus.ReaderClient;
import dev.parley.bus.WriterClient;
import dev.parley.http.server.Authenticator;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.SignedRecord;
import io.vertx.core.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Submits verified records to the writer, and responds with the outcome. */
public final class RecordSubmitter {

  private final Authenticator authenticator;
  private final WriterClient writer;
  private final ReaderClient reader;
  private final ReplayWaiter replays;

  public RecordSubmitter(
      Authenticator authenticator, WriterClient writer, ReaderClient reader, ReplayWaiter replays) {
    this.authenticator = authenticator;
    this.writer = writer;
    this.reader = reader;
    this.replays = replays;
  }

  /**
   * Verifies and submits a record, and responds.
   *
   * @param fields writes the fields of the response before its status
   */
  void submit(HttpCall call, SignedRecord record, BiConsumer<JsonWriter, Outcome> fields) {
    authenticator.requireRecord(call, record);
    submitVerified(call, record, fields);
  }

  /** Submits a verified record, and responds. */
  public void submitVerified(
      HttpCall call, SignedRecord record, BiConsumer<JsonWriter, Outcome> fields) {
    store(call, record, outcome -> answer(call, outcome, json -> fields.accept(json, outcome)));
  }

  /** Stores a verified record, and continues with its outcome unless it is refused. */
  void store(HttpCall call, SignedRecord record, Consumer<Outcome> next) {
    boolean untilDurable = call.query().untilDurable();
    call.then(
        call.credentials().isFresh() ? write(record, untilDurable) : known(record),
        outcome -> {
          if (outcome == null) {
            throw call.credentials().stale();
          }
          if (outcome.status() == Outcome.Status.REFUSED) {
            throw HttpError.by(outcome);
          }
          next.accept(outcome);
        });
  }

  private Future<Outcome> write(SignedRecord record, boolean untilDurable) {
    return record instanceof MemberOp op
        ? replays.submit(writer, op, untilDurable)
        : writer.submit(record, untilDurable);
  }

  /** The outcome for a record that is already stored; null if it is not stored. */
  Future<Outcome> known(SignedRecord record) {
    return reader
        .record(record.domain(), record.key())
        .compose(
            stored -> {
              if (stored == null || !stored.isAtLeastAsNewAs(record)) {
                return Future.succeededFuture(null);
              }
              // Only the writer knows whether a stored op is applied.
              return record instanceof MemberOp
                  ? write(record, false)
                  : Future.succeededFuture(Outcome.known(record.key(), stored.hlc()));
            });
  }

  /**
   * Responds to a write.
   *
   * @param fields writes the fields of the response before its status
   */
  public void answer(HttpCall call, Outcome outcome, Consumer<JsonWriter> fields) {
    boolean untilDurable = call.query().untilDurable();
    JsonWriter json = new JsonWriter(320).object();
    fields.accept(json);
    json.field("status", word(outcome, untilDurable)).end();
    call.answer(status(outcome, untilDurable), json);
  }

  /** The status of an outcome in JSON. */
  static String word(Outcome outcome, boolean untilDurable) {
    if (outcome.status() == Outcome.Status.KNOWN) {
      return "known";
    }
    return untilDurable ? "committed" : "accepted";
  }

  private static int status(Outcome outcome, boolean untilDurable) {
    if (outcome.status() == Outcome.Status.KNOWN) {
      return 200;
    }
    return untilDurable ? 201 : 202;
  }
}
