package dev.parley.client.groups;

import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.Receipt;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Signs and sends one change of a user, in a group or in the roster.
public final class OpSender {

  private final SignedRequests requests;
  private final OpRequests ops;
  private final GroupMode mode;

  /// Limits the joins that ops confirm. Absent if the user has allowed any number.
  private final @Nullable JoinBudget budget;

  OpSender(SignedRequests requests, OpRequests ops, GroupMode mode, @Nullable JoinBudget budget) {
    this.requests = requests;
    this.ops = ops;
    this.mode = mode;
    this.budget = budget;
  }

  /// Sends a change that invalidates no other op. May fail with [ManyJoinsException].
  public Future<Receipt> send(Hash chat, Change change) {
    return send(chat, change, new Parents.Latest(List.of()));
  }

  /// Sends a change with the given parents.
  public Future<Receipt> send(Hash chat, Change change, Parents parents) {
    return switch (parents) {
      case Parents.Latest(List<Hash> also) -> sendAfterLatest(chat, change, also);
      case Parents.HeadsOnly() ->
          ops.verifiedHeads(chat, List.of())
              .compose(heads -> sendUndo(chat, change, heads.kind(), heads.ids()));
      case Parents.Exactly(ChatKind kind, List<Hash> ids) ->
          ops.verify(chat, ids).compose(verified -> sendUndo(chat, change, kind, verified));
    };
  }

  private Future<Receipt> sendUndo(Hash chat, Change change, ChatKind kind, List<Hash> prev) {
    return ops.sign(chat, kind, prev, change).compose(op -> ops.post(op, true));
  }

  private Future<Receipt> sendAfterLatest(Hash chat, Change change, List<Hash> also) {
    if (!also.isEmpty()) {
      spend(also.size());
    }
    Future<Void> texts =
        change.type() == OpType.REMOVE && change.role() == Role.MEMBER
            ? mode.awaitTextsOf(chat, requireNonNull(change.target()))
            : Future.succeededFuture();
    return texts
        .compose(_ -> ownAdds(chat, change))
        .compose(own -> OpAttempts.run(new OverHttp(chat, own), change, this::spend, also));
  }

  private void spend(int joins) {
    if (budget != null) {
      budget.spend(joins, requests.nowMs());
    }
  }

  /// Returns the user's adds that a leave revokes. The leave references them directly, so it stays
  /// valid even if the heads become unauthorized. Best-effort: a node that cannot list them must
  /// not prevent leaving.
  private Future<List<Hash>> ownAdds(Hash chat, Change change) {
    if (!change.demotes(requests.address())) {
      return Future.succeededFuture(List.of());
    }
    return requests
        .get(
            "/groups/" + chat + "/invitations?limit=1", json -> JsonFields.hashes(json, "own_adds"))
        .recover(failure ->
            failure instanceof ApiException
                ? Future.succeededFuture(List.of())
                : Future.failedFuture(failure));
  }

  private final class OverHttp implements OpAttempts.Target<Receipt> {

    private final Hash chat;
    private final List<Hash> ownAdds;

    OverHttp(Hash chat, List<Hash> ownAdds) {
      this.chat = chat;
      this.ownAdds = ownAdds;
    }

    @Override
    public Future<OpAttempts.Heads> heads() {
      return ops.verifiedHeads(chat, ownAdds);
    }

    @Override
    public Future<?> verify(List<Hash> ids) {
      return ops.verify(chat, ids);
    }

    @Override
    public Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change) {
      return ops.sign(chat, kind, prev, change);
    }

    @Override
    public Future<Receipt> store(MemberOp op) {
      return ops.post(op, false);
    }

    @Override
    public Future<?> storeAll(List<MemberOp> chain) {
      return ops.postAll(chain, OpRequests.LARGE_OPS_PER_REQUEST);
    }

    @Override
    public Optional<List<Hash>> unseen(Throwable failure) {
      return OpRequests.isStale(failure)
          ? Optional.of(
              ResponseReader.read(((ApiException) failure).problem(), ResponseReader::unseen))
          : Optional.empty();
    }
  }
}
