package dev.parley.http.api;

import dev.parley.bus.Outcome;
import dev.parley.bus.WriterClient;
import dev.parley.http.server.Authenticator;
import dev.parley.http.server.Credentials;
import dev.parley.http.server.Endpoint;
import dev.parley.http.server.ErrorCode;
import dev.parley.http.server.HttpCall;
import dev.parley.http.server.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.JsonWriter;
import dev.parley.protocol.MemberOp;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Membership ops, alone or in batches, each with a signature and a result of its own. */
public final class GroupOpsApi {

  /** Signatures verified per event loop turn. Without native code, 100 would block the loop. */
  private static final int OPS_A_TURN = 8;

  private final Vertx vertx;
  private final Authenticator authority;
  private final WriterClient normalWriter;
  private final WriterClient undoingWriter;
  private final RecordSubmitter writes;
  private final ReplayWaiter replays;
  private final InstantSource clock;

  public GroupOpsApi(
      Vertx vertx,
      Authenticator authority,
      WriterClient normalWriter,
      WriterClient undoingWriter,
      RecordSubmitter writes,
      ReplayWaiter replays,
      InstantSource clock) {
    this.vertx = vertx;
    this.authority = authority;
    this.normalWriter = normalWriter;
    this.undoingWriter = undoingWriter;
    this.writes = writes;
    this.replays = replays;
    this.clock = clock;
  }

  public void addTo(Map<Endpoint, Consumer<HttpCall>> actions) {
    actions.put(Endpoint.OPS, this::apply);
  }

  private void apply(HttpCall call) {
    authority.requireRequest(call);
    Hash chat = call.chatParameter();
    boolean untilDurable = call.query().untilDurable();
    Address user = call.credentials().user();
    OpsBody body = OpsBody.read(call.body(), chat, user, call.credentials().node());
    authority.chargeBatch(call, body.ops().size());
    new Batch(call, body, untilDurable).verifyFrom(0);
  }

  private final class Batch {

    private final HttpCall call;
    private final List<MemberOp> ops;
    private final WriterClient writer;
    private final boolean untilDurable;
    private final HttpError[] refusals;
    private final Outcome[] outcomes;
    private final Context context = vertx.getOrCreateContext();
    private int waiting;

    Batch(HttpCall call, OpsBody body, boolean untilDurable) {
      this.call = call;
      this.ops = body.ops();
      this.writer = body.undo() ? undoingWriter : normalWriter;
      this.untilDurable = untilDurable;
      this.refusals = new HttpError[ops.size()];
      this.outcomes = new Outcome[ops.size()];
    }

    void verifyFrom(int first) {
      int end = Math.min(ops.size(), first + OPS_A_TURN);
      for (int i = first; i < end; i++) {
        refusals[i] = refusal(ops.get(i));
      }
      if (end < ops.size()) {
        context.runOnContext(turn -> call.run(() -> verifyFrom(end)));
      } else {
        submit();
      }
    }

    private HttpError refusal(MemberOp op) {
      return authority.isSigned(op)
          ? null
          : HttpError.because(ErrorCode.BAD_SIGNATURE, "sig does not sign the op by X-User");
    }

    /** Submits all ops in one event loop turn, so that they reach the writer together, in order. */
    private void submit() {
      for (int i = 0; i < ops.size(); i++) {
        waiting += refusals[i] == null ? 1 : 0;
      }
      if (waiting == 0) {
        answer();
      }
      for (int i = 0; i < ops.size(); i++) {
        if (refusals[i] == null) {
          int index = i;
          submit(ops.get(i)).onComplete(done -> decided(index, done));
        }
      }
    }

    /** Submits an op. An old op is only looked up: it may be a retry after a lost response. */
    private Future<Outcome> submit(MemberOp op) {
      return Credentials.isFresh(op.signed().originTs(), clock.millis())
          ? replays.submit(writer, op, untilDurable)
          : writes.known(op);
    }

    private void decided(int index, AsyncResult<Outcome> done) {
      if (done.failed()) {
        refusals[index] = call.exchange().errorFor(done.cause());
      } else if (done.result() == null) {
        refusals[index] =
            HttpError.because(
                ErrorCode.STALE_TIMESTAMP, "ts of an op is too far from now: sign it again");
      } else if (done.result().status() == Outcome.Status.REFUSED) {
        refusals[index] = HttpError.by(done.result().refusal());
      } else {
        outcomes[index] = done.result();
      }
      if (--waiting == 0) {
        call.run(this::answer);
      }
    }

    private void answer() {
      HttpError first = null;
      boolean anyNew = false;
      for (int i = ops.size() - 1; i >= 0; i--) {
        first = refusals[i] == null ? first : refusals[i];
        anyNew |= outcomes[i] != null && outcomes[i].status() == Outcome.Status.STORED;
      }
      if (first != null && !anyNew) {
        call.refuse(first, results(first.open()));
      } else {
        int stored = untilDurable ? 201 : 202;
        call.answer(anyNew ? stored : 200, results(new JsonWriter(64 + 160 * ops.size()).object()));
      }
    }

    private JsonWriter results(JsonWriter json) {
      json.name("results").array();
      for (int i = 0; i < ops.size(); i++) {
        json.object().field("op_id", ops.get(i).key());
        if (refusals[i] != null) {
          json.field("status", "rejected").field("code", refusals[i].code().toString());
        } else {
          json.name("hlc").decimal(outcomes[i].hlc());
          json.field("status", RecordSubmitter.word(outcomes[i], untilDurable));
        }
        json.end();
      }
      return json.endArray().end();
    }
  }
}
