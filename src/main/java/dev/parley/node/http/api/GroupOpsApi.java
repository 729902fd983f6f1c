package dev.parley.node.http.api;

import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.UserRateLimits;
import dev.parley.node.http.request.Credentials;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.SigningInput;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// The endpoint that submits membership ops. Each op of a batch has its own signature and result.
public final class GroupOpsApi {

  /// Signatures verified per event loop turn. Without native code, 100 would block the loop.
  private static final int OPS_PER_BATCH = 8;

  private final Vertx vertx;
  private final Signatures signatures;
  private final UserRateLimits rateLimits;
  private final WriterClient normalWriter;
  private final WriterClient undoingWriter;
  private final RecordSubmitter writes;
  private final ReplayWaiter replays;
  private final InstantSource clock;

  public GroupOpsApi(
      Vertx vertx,
      Signatures signatures,
      UserRateLimits rateLimits,
      WriterClient normalWriter,
      WriterClient undoingWriter,
      RecordSubmitter writes,
      ReplayWaiter replays,
      InstantSource clock) {
    this.vertx = vertx;
    this.signatures = signatures;
    this.rateLimits = rateLimits;
    this.normalWriter = normalWriter;
    this.undoingWriter = undoingWriter;
    this.writes = writes;
    this.replays = replays;
    this.clock = clock;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.OPS, this::apply);
  }

  private void apply(AuthenticatedCall call) {
    Hash chat = call.chatParameter();
    boolean untilDurable = call.query().untilDurable();
    Address user = call.user();
    if (user.equals(ListedGroupOps.linkKey(chat).address())) {
      // Anybody can derive the key of a listed group's link, so only the node itself may sign with
      // it.
      throw HttpError.by(Refusal.NOT_INVITED);
    }
    OpsBody body = OpsBody.read(call.body(), chat, user, call.credentials().node());
    rateLimits.chargeBatch(call, body.ops().size());
    new Batch(call, body, untilDurable).verifyFrom(0);
  }

  /// Submits a verified op that undoes nothing. Never fails.
  public Future<OpResult> submit(AuthenticatedCall call, MemberOp op) {
    return submit(call, op, normalWriter, call.query().untilDurable());
  }

  public void answer(AuthenticatedCall call, List<OpResult> results) {
    writes.answer(call, results);
  }

  /// Submits an op. One with a stale signed time is only looked up, since it may be a retry after a
  /// lost response.
  private Future<OpResult> submit(
      AuthenticatedCall call, MemberOp op, WriterClient writer, boolean untilDurable) {
    Future<Outcome> submitted =
        Credentials.isFresh(op.signed().originTs(), clock.millis())
            ? replays.submit(writer, op, untilDurable)
            : writes.known(op);
    return submitted.transform(done -> {
      OpResult result = OpResult.of(call, op, done);
      if (result.error() == null) {
        call.exchange().wrote(op);
      }
      return Future.succeededFuture(result);
    });
  }

  private final class Batch {
    private final AuthenticatedCall call;
    private final List<MemberOp> ops;
    private final WriterClient writer;
    private final boolean untilDurable;
    private final boolean[] isSigned;
    private final Context context = vertx.getOrCreateContext();

    Batch(AuthenticatedCall call, OpsBody body, boolean untilDurable) {
      this.call = call;
      this.ops = body.ops();
      this.writer = body.undo() ? undoingWriter : normalWriter;
      this.untilDurable = untilDurable;
      this.isSigned = new boolean[ops.size()];
    }

    void verifyFrom(int first) {
      int end = Math.min(ops.size(), first + OPS_PER_BATCH);
      for (int i = first; i < end; i++) {
        isSigned[i] = signatures.verify(ops.get(i));
      }
      if (end < ops.size()) {
        context.runOnContext(_ -> call.run(() -> verifyFrom(end)));
      } else {
        submitAll();
      }
    }

    /// Submits all ops in one event loop turn, so that they reach the writer together, in order.
    private void submitAll() {
      List<Future<OpResult>> results = new ArrayList<>();
      for (int i = 0; i < ops.size(); i++) {
        MemberOp op = ops.get(i);
        results.add(isSigned[i] ? submit(call, op, writer, untilDurable) : notSigned(op));
      }
      call.then(Future.all(results), all -> answer(call, all.list()));
    }

    private static Future<OpResult> notSigned(MemberOp op) {
      String detail = "sig is not a valid signature of the op by X-User";
      return Future.succeededFuture(
          OpResult.rejected(op, HttpError.badSignature(detail, List.of(SigningInput.of(op)))));
    }
  }
}
