package dev.parley.node.http.api;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.Wait;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.JsonWriter;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.AsyncResult;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The result of one op in a batch request.
///
/// @param outcome null if the store gave no outcome
public record OpResult(MemberOp op, @Nullable Outcome outcome, @Nullable HttpError error) {

  static OpResult rejected(MemberOp op, HttpError error) {
    return new OpResult(op, null, error);
  }

  /// @param submitted has no outcome for an old op that is not stored
  static OpResult of(HttpCall call, MemberOp op, AsyncResult<Outcome> submitted) {
    if (submitted.failed()) {
      return rejected(op, call.exchange().errorFor(submitted.cause()));
    }
    Outcome outcome = submitted.result();
    if (outcome == null) {
      String detail = "ts of an op is too far from now: sign it again";
      return rejected(op, HttpError.because(ErrorCode.STALE_TIMESTAMP, detail));
    }
    boolean isRefused = outcome.status() == Outcome.Status.REFUSED;
    return new OpResult(op, outcome, isRefused ? HttpError.by(outcome) : null);
  }

  public boolean isNew() {
    return error == null && requireNonNull(outcome).status() == Outcome.Status.STORED;
  }

  private WriteStatus status(Wait wait, Set<Hash> confirmed) {
    return WriteStatus.of(requireNonNull(outcome), wait, confirmed.contains(op.key()));
  }

  /// Responds with the results of all ops. If no op is new, the first error becomes the response's
  /// error.
  ///
  /// @param confirmed the ops that a sibling has confirmed
  static void answer(HttpCall call, List<OpResult> results, Set<Hash> confirmed) {
    Wait wait = call.query().waitUntil();
    HttpError first =
        results.stream().map(OpResult::error).filter(Objects::nonNull).findFirst().orElse(null);
    boolean anyNew = results.stream().anyMatch(OpResult::isNew);
    if (first != null && !anyNew) {
      call.refuse(first, write(first.open(), results, wait, confirmed).end());
      return;
    }
    WriteStatus status =
        results.stream()
            .filter(result -> result.error == null)
            .map(result -> result.status(wait, confirmed))
            .min(Comparator.naturalOrder())
            .orElse(WriteStatus.KNOWN);
    JsonWriter json = new JsonWriter(64 + 160 * results.size()).object();
    call.answer(status.code(), write(json, results, wait, confirmed).end());
  }

  private static JsonWriter write(
      JsonWriter json, List<OpResult> results, Wait wait, Set<Hash> confirmed) {
    json.name("results").array();
    for (OpResult result : results) {
      json.object().field("op_id", result.op.key());
      if (result.error != null) {
        json.field("status", "rejected").field("code", result.error.code().toString());
        result.error.writeDetails(json);
      } else {
        json.name("hlc").decimal(requireNonNull(result.outcome).hlc());
        json.field("status", result.status(wait, confirmed).word());
      }
      json.end();
    }
    return json.endArray();
  }
}
