package dev.parley.client.groups;

import dev.parley.client.Receipt;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Signed;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Sends several changes that revoke nothing, as ops that each reference their predecessor.
public final class OpChains {

  private final SignedRequests requests;
  private final OpRequests ops;

  OpChains(SignedRequests requests, OpRequests ops) {
    this.requests = requests;
    this.ops = ops;
  }

  /// Sends a chain that follows a chat's heads. Returns the receipt of the first change.
  public Future<Receipt> append(Hash chat, List<Change> changes) {
    return ops.verifiedHeads(chat, List.of())
        .compose(heads -> sign(chat, heads.kind(), heads.ids(), changes))
        .compose(chain -> ops.postAll(chain, OpRequests.LARGE_OPS_PER_REQUEST));
  }

  /// Sends a create op followed by changes. Returns the receipt of the create.
  Future<Receipt> create(Function<Signed, MemberOp> create, List<Change> changes) {
    return create(create, changes, OpAttempts.ATTEMPTS);
  }

  private Future<Receipt> create(
      Function<Signed, MemberOp> create, List<Change> changes, int attempts) {
    return requests
        .sign(create)
        .compose(first ->
            sign(first.chat(), first.kind(), List.of(first.key()), changes)
                .map(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()))
        .compose(chain -> ops.postAll(chain, OpRequests.OPS_PER_REQUEST))
        .recover(failure ->
            OpRequests.isStale(failure) && attempts > 1
                ? create(create, changes, attempts - 1)
                : Future.failedFuture(failure));
  }

  private Future<List<MemberOp>> sign(
      Hash chat, ChatKind kind, List<Hash> start, List<Change> changes) {
    List<MemberOp> chain = new ArrayList<>();
    Future<List<Hash>> last = Future.succeededFuture(start);
    for (Change change : changes) {
      last =
          last.compose(prev -> ops.sign(chat, kind, prev, change))
              .map(op -> {
                chain.add(op);
                return List.of(op.key());
              });
    }
    return last.map(chain);
  }
}
