package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.Wait;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Connects the HTTP API to the write path: sends an authenticated record to the writer over the
/// event bus, and responds according to the request's write concern.
///
/// Retries are idempotent. A request whose signed time is stale stores nothing, and succeeds only
/// if the record is already stored. Confined to one event loop.
public final class RecordSubmitter {

  private final UserRateLimits rateLimits;
  private final WriterClient writer;
  private final ReaderClient reader;
  private final ReplayWaiter replays;
  private final ReplicationWaiter replication;

  public RecordSubmitter(
      UserRateLimits rateLimits,
      WriterClient writer,
      ReaderClient reader,
      ReplayWaiter replays,
      ReplicationWaiter replication) {
    this.rateLimits = rateLimits;
    this.writer = writer;
    this.reader = reader;
    this.replays = replays;
    this.replication = replication;
  }

  /// Submits the record that the caller has signed, and responds.
  ///
  /// @param fields writes the fields of the response before its status
  void submit(AuthenticatedCall call, SignedRecord record, BiConsumer<JsonWriter, Outcome> fields) {
    store(
        call,
        record,
        outcome -> answer(call, record, outcome, json -> fields.accept(json, outcome)));
  }

  /// Stores a verified record, and continues with its outcome unless it is rejected.
  void store(AuthenticatedCall call, SignedRecord record, Consumer<Outcome> next) {
    boolean untilDurable = call.query().untilDurable();
    call.then(
        call.credentials().isFresh() ? write(call, record, untilDurable) : known(record),
        outcome -> {
          if (outcome == null) {
            throw call.credentials().stale();
          }
          if (outcome.status() == Outcome.Status.REFUSED) {
            throw HttpError.by(outcome);
          }
          call.exchange().wrote(record);
          next.accept(outcome);
        });
  }

  private Future<Outcome> write(AuthenticatedCall call, SignedRecord record, boolean untilDurable) {
    // Charge by the writer's outcome, since ReplayWaiter reports every op that has waited as new.
    Supplier<Future<Outcome>> submit =
        () ->
            writer
                .submit(record, untilDurable)
                .andThen(done -> {
                  if (done.succeeded() && done.result().status() == Outcome.Status.STORED) {
                    rateLimits.chargeNewRecord(call);
                  }
                });
    return record instanceof MemberOp ? replays.submitOne(submit) : submit.get();
  }

  /// The outcome for a record that is already stored.
  Future<@Nullable Outcome> known(SignedRecord record) {
    return reader
        .record(record.domain(), record.key())
        .compose(stored -> {
          if (stored == null || !stored.isAtLeastAsNewAs(record)) {
            return Future.succeededFuture(null);
          }
          // Only the writer knows whether a stored op is applied.
          return record instanceof MemberOp op
              ? replays.submit(writer, op, false)
              : Future.succeededFuture(Outcome.known(record.key(), stored.hlc()));
        });
  }

  /// Responds to the write of a record, after a sibling's confirmation if the request asks for one.
  ///
  /// @param fields writes the fields of the response before its status
  void answer(
      AuthenticatedCall call, SignedRecord record, Outcome outcome, Consumer<JsonWriter> fields) {
    Wait wait = call.query().waitUntil();
    Consumer<Set<Hash>> send =
        confirmed -> {
          // An open writer holds the thread's recycled buffers, so none must span the wait.
          JsonWriter json = new JsonWriter(320).object();
          fields.accept(json);
          WriteStatus status = WriteStatus.of(outcome, wait, !confirmed.isEmpty());
          call.answer(status.code(), json.field("status", status.word()).end());
        };
    if (wait == Wait.REPLICATED) {
      call.then(replication.await(List.of(replication.storedCopy(record, outcome))), send);
    } else {
      send.accept(Set.of());
    }
  }

  /// Responds with the results of ops, after their confirmations if the request asks for them.
  void answer(AuthenticatedCall call, List<OpResult> results) {
    List<OpResult> stored = results.stream().filter(result -> result.error() == null).toList();
    if (call.query().waitUntil() != Wait.REPLICATED || stored.isEmpty()) {
      OpResult.answer(call, results, Set.of());
      return;
    }
    List<Future<SignedRecord>> copies =
        stored.stream()
            .map(one -> replication.storedCopy(one.op(), requireNonNull(one.outcome())))
            .toList();
    call.then(replication.await(copies), confirmed -> OpResult.answer(call, results, confirmed));
  }
}
