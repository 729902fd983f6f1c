package dev.parley.client.groups;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.base.async.AsyncLoop;
import dev.parley.client.ApiException;
import dev.parley.client.MemberPage;
import dev.parley.client.Receipt;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Signed;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The steps by which one user's ops reach a node: choosing verified parents, signing and posting.
/// [OpSender] and [OpChains] combine them. Thread-safe.
final class OpRequests {

  private static final int CACHED = 4_096;
  private static final Set<String> STALE = Set.of("stale_prev", "stale_timestamp");

  static final int OPS_PER_REQUEST = 100;

  /// A smaller batch size for ops with terms or many parents, to keep requests small.
  static final int LARGE_OPS_PER_REQUEST = 25;

  private final SignedRequests requests;
  private final GroupMode mode;
  private final OpVerifier verifier;
  private final Function<Hash, Future<MemberPage>> heads;

  /// The user's newest op in each group. The next op references it, so no node can roll it back.
  private final Map<Hash, Hash> newest = Collections.synchronizedMap(new BoundedMap<>(CACHED));

  /// @param heads fetches a page of a group's members, which names the heads
  OpRequests(SignedRequests requests, GroupMode mode, Function<Hash, Future<MemberPage>> heads) {
    this.requests = requests;
    this.mode = mode;
    this.verifier = new OpVerifier(requests, mode);
    this.heads = heads;
  }

  /// Fetches and verifies the parents for the next op.
  Future<OpAttempts.Heads> verifiedHeads(Hash chat, List<Hash> ownAdds) {
    return heads
        .apply(chat)
        .compose(page ->
            verifier
                .verify(chat, named(page, ownAdds))
                .map(ids -> new OpAttempts.Heads(page.kind(), ids)));
  }

  /// Selects an op's parents, up to the limit: the heads, the user's adds and the user's newest op.
  private List<Hash> named(MemberPage group, List<Hash> ownAdds) {
    return Stream.of(
            group.heads().stream(), ownAdds.stream(), Stream.ofNullable(newest.get(group.chat())))
        .flatMap(ids -> ids)
        .distinct()
        .limit(Limits.PREV_OPS)
        .toList();
  }

  /// See [OpVerifier#verify].
  Future<List<Hash>> verify(Hash chat, List<Hash> ids) {
    return verifier.verify(chat, ids);
  }

  Future<MemberOp> sign(Hash chat, ChatKind kind, Collection<Hash> prev, Change change) {
    Function<Signed, MemberOp> op = signed -> change.toOp(chat, kind, prev, signed);
    return change.needsOwnTime() ? requests.signWithOwnTime(op) : requests.sign(op);
  }

  /// Sends one op.
  ///
  /// @param undo whether the op is meant to invalidate ops that are not its ancestors
  Future<Receipt> post(MemberOp op, boolean undo) {
    return mode.checkBeforeSending(op).compose(_ -> postBatch(List.of(op), undo));
  }

  /// Sends a chain of ops in order; returns the receipt of the first op.
  Future<Receipt> postAll(List<MemberOp> ops, int perRequest) {
    return AsyncLoop.map(Chunks.of(ops, perRequest), some -> postBatch(some, false))
        .map(receipts -> receipts.getFirst());
  }

  private record Posted(Receipt receipt, List<MemberOp> ops) {}

  /// Sends ops, and stores them locally right away, so that they can be re-uploaded even if their
  /// events never arrive.
  private Future<Receipt> postBatch(List<MemberOp> ops, boolean undo) {
    MemberOp last = ops.getLast();
    return requests
        .post(
            "/groups/" + last.chat() + "/ops",
            ops.getFirst().key(),
            author -> {
              JsonArray signed = new JsonArray();
              ops.forEach(
                  op -> signed.add(JsonTrees.of(SubmittedOpJson::write, signedBy(author, op))));
              JsonObject body = new JsonObject().put("ops", signed);
              return undo ? body.put("undo", true) : body;
            },
            json ->
                new Posted(ResponseReader.opReceipt(json, ops), ResponseReader.stamped(json, ops)))
        .onSuccess(_ -> ops.forEach(verifier::trust))
        .onSuccess(_ -> newest.put(last.chat(), last.key()))
        .compose(posted -> mode.keep(posted.ops).map(posted.receipt));
  }

  /// Signs an op again for the receiving node, if necessary. Its id does not change.
  private static MemberOp signedBy(RequestSigner author, MemberOp op) {
    return op.signed().origin().equals(author.node())
        ? op
        : author.record(op.signed().originTs(), op::signed);
  }

  /// Whether an op was not stored because the group had changed, or its time was wrong.
  static boolean isStale(Throwable failure) {
    return failure instanceof ApiException refusal && STALE.contains(refusal.code());
  }
}
