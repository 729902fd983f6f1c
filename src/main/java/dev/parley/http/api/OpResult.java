package dev.parley.http.api;

import dev.parley.bus.Outcome;
import dev.parley.http.server.ErrorCode;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.MemberOp;
import io.vertx.core.AsyncResult;
import java.util.List;
import java.util.Objects;

/**
 * What became of one op of a request.
 *
 * @param outcome null if the store did not decide
 * @param error null if the op is accepted
 */
public record OpResult(MemberOp op, Outcome outcome, HttpError error) {

  static OpResult rejected(MemberOp op, HttpError error) {
    return new OpResult(op, null, error);
  }

  /**
   * @param submitted has no outcome for an old op that is not stored
   */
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
    return error == null && outcome.status() == Outcome.Status.STORED;
  }

  /** Responds with all results. It is the first error if no op is new. */
  public static void answer(HttpCall call, List<OpResult> results) {
    HttpError first =
        results.stream().map(OpResult::error).filter(Objects::nonNull).findFirst().orElse(null);
    boolean anyNew = results.stream().anyMatch(OpResult::isNew);
    if (first != null && !anyNew) {
      call.refuse(first, write(call, first.open(), results).end());
      return;
    }
    int stored = call.query().untilDurable() ? 201 : 202;
    JsonWriter json = new JsonWriter(64 + 160 * results.size()).object();
    call.answer(anyNew ? stored : 200, write(call, json, results).end());
  }

  private static JsonWriter write(HttpCall call, JsonWriter json, List<OpResult> results) {
    boolean untilDurable = call.query().untilDurable();
    json.name("results").array();
    for (OpResult result : results) {
      json.object().field("op_id", result.op.key());
      if (result.error != null) {
        json.field("status", "rejected").field("code", result.error.code().toString());
        result.error.writeUnseen(json);
      } else {
        json.name("hlc").decimal(result.outcome.hlc());
        json.field("status", RecordSubmitter.word(result.outcome, untilDurable));
      }
      json.end();
    }
    return json.endArray();
  }
}
