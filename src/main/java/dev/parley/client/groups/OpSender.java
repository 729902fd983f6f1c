package dev.parley.client.groups;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.Chunks;
import dev.parley.base.async.AsyncLoop;
import dev.parley.client.ApiException;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MemberPage;
import dev.parley.client.Receipt;
import dev.parley.client.http.JsonFields;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.http.ResponseReader;
import dev.parley.client.http.SignedRequests;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signs and sends one user's ops, in groups and in the roster. An op references the node's heads
 * once they are verified. {@link OpAttempts} signs it again if the node rejects it as stale.
 */
public final class OpSender {

  private static final int CACHED = 4_096;
  private static final Set<String> STALE = Set.of("stale_prev", "stale_timestamp");
  private static final int OPS_PER_REQUEST = 100;

  /** A smaller batch size for ops with terms or many parents, to keep requests small. */
  private static final int LARGE_OPS_PER_REQUEST = 25;

  private final SignedRequests requests;
  private final OpVerifier verifier;
  private final Function<Hash, Future<MemberPage>> heads;

  private final GroupMode mode;

  /** Limits the joins that ops confirm. Absent if the user has allowed any number. */
  private final @Nullable JoinBudget budget;

  /** The user's newest op in each group. The next op references it, so no node can roll it back. */
  private final Map<Hash, Hash> newest = Collections.synchronizedMap(new BoundedMap<>(CACHED));

  OpSender(
      SignedRequests requests,
      Function<Hash, Future<MemberPage>> heads,
      GroupMode mode,
      @Nullable JoinBudget budget) {
    this.requests = requests;
    this.verifier = new OpVerifier(requests, mode);
    this.heads = heads;
    this.mode = mode;
    this.budget = budget;
  }

  /** Sends a change that invalidates no other op. May fail with {@link ManyJoinsException}. */
  public Future<Receipt> send(Hash chat, Change change) {
    Future<Void> texts =
        change.type() == OpType.REMOVE && change.role() == Role.MEMBER
            ? mode.awaitTextsOf(chat, requireNonNull(change.target()))
            : Future.succeededFuture();
    return texts
        .compose(passed -> ownAdds(chat, change))
        .compose(own -> OpAttempts.run(new OverHttp(chat, own), change, this::spend));
  }

  /**
   * Sends a change that also references some verified ops, which are charged to the join budget.
   */
  public Future<Receipt> send(Hash chat, Change change, List<Hash> alsoAfter) {
    spend(alsoAfter.size());
    return OpAttempts.run(new OverHttp(chat, List.of()), change, this::spend, alsoAfter);
  }

  private void spend(int joins) {
    if (budget != null) {
      budget.spend(joins, requests.nowMs());
    }
  }

  /** Sends changes that revoke nothing, in order. Returns the receipt of the first. */
  public Future<Receipt> sendAll(Hash chat, List<Change> changes) {
    return verifiedHeads(chat, List.of())
        .compose(group -> chain(chat, group.kind(), group.ids(), changes))
        .compose(ops -> postAll(ops, LARGE_OPS_PER_REQUEST));
  }

  /**
   * Sends a change that references only the heads. This invalidates the joins that no admin's op
   * has referenced.
   */
  public Future<Receipt> sendAfterHeadsOnly(Hash chat, Change change) {
    return verifiedHeads(chat, List.of())
        .compose(group -> sign(chat, group.kind(), group.ids(), change))
        .compose(op -> post(op, true));
  }

  /**
   * Sends a change with exactly these parents.
   *
   * @param undo whether the op is meant to invalidate ops that are not its ancestors
   */
  public Future<Receipt> sendAfter(
      Hash chat, ChatKind kind, List<Hash> prev, Change change, boolean undo) {
    return verifier
        .verify(chat, prev)
        .compose(ids -> sign(chat, kind, ids, change))
        .compose(op -> post(op, undo));
  }

  /** Sends a create op followed by changes. Returns the receipt of the create. */
  Future<Receipt> create(Function<Signed, MemberOp> create, List<Change> changes) {
    return create(create, changes, OpAttempts.ATTEMPTS);
  }

  private Future<Receipt> create(
      Function<Signed, MemberOp> create, List<Change> changes, int attempts) {
    return requests
        .sign(create)
        .compose(first ->
            chain(first.chat(), first.kind(), List.of(first.key()), changes)
                .map(rest -> Stream.concat(Stream.of(first), rest.stream()).toList()))
        .compose(ops -> postAll(ops, OPS_PER_REQUEST))
        .recover(failure ->
            isStale(failure) && attempts > 1
                ? create(create, changes, attempts - 1)
                : Future.failedFuture(failure));
  }

  /** Whether an op was not stored because the group had changed, or its time was wrong. */
  private static boolean isStale(Throwable failure) {
    return failure instanceof ApiException refusal && STALE.contains(refusal.code());
  }

  /**
   * Returns the user's adds that a leave revokes. The leave references them directly, so it stays
   * valid even if the heads become unauthorized. Best-effort: a node that cannot list them must not
   * prevent leaving.
   */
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

  private Future<OpAttempts.Heads> verifiedHeads(Hash chat, List<Hash> ownAdds) {
    return heads
        .apply(chat)
        .compose(page ->
            verifier
                .verify(chat, named(page, ownAdds))
                .map(ids -> new OpAttempts.Heads(page.kind(), ids)));
  }

  /**
   * Selects an op's parents, up to the limit: the heads, the user's adds and the user's newest op.
   */
  private List<Hash> named(MemberPage group, List<Hash> ownAdds) {
    return Stream.of(
            group.heads().stream(), ownAdds.stream(), Stream.ofNullable(newest.get(group.chat())))
        .flatMap(ids -> ids)
        .distinct()
        .limit(Limits.PREV_OPS)
        .toList();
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
      return verifiedHeads(chat, ownAdds);
    }

    @Override
    public Future<?> verify(List<Hash> ids) {
      return verifier.verify(chat, ids);
    }

    @Override
    public Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change) {
      return OpSender.this.sign(chat, kind, prev, change);
    }

    @Override
    public Future<Receipt> store(MemberOp op) {
      return post(op, false);
    }

    @Override
    public Future<?> storeAll(List<MemberOp> chain) {
      return postAll(chain, LARGE_OPS_PER_REQUEST);
    }

    @Override
    public Optional<List<Hash>> unseen(Throwable failure) {
      return isStale(failure)
          ? Optional.of(
              ResponseReader.read(((ApiException) failure).problem(), ResponseReader::unseen))
          : Optional.empty();
    }
  }

  private Future<MemberOp> sign(Hash chat, ChatKind kind, Collection<Hash> prev, Change change) {
    Function<Signed, MemberOp> op = signed -> change.toOp(chat, kind, prev, signed);
    return change.needsOwnTime() ? requests.signWithOwnTime(op) : requests.sign(op);
  }

  /** Signs a chain of ops, each of which references its predecessor. */
  private Future<List<MemberOp>> chain(
      Hash chat, ChatKind kind, List<Hash> start, List<Change> changes) {
    List<MemberOp> ops = new ArrayList<>();
    Future<List<Hash>> last = Future.succeededFuture(start);
    for (Change change : changes) {
      last =
          last.compose(prev -> sign(chat, kind, prev, change))
              .map(op -> {
                ops.add(op);
                return List.of(op.key());
              });
    }
    return last.map(ops);
  }

  /** Sends a chain of ops in order; returns the receipt of the first op. */
  private Future<Receipt> postAll(List<MemberOp> ops, int each) {
    return AsyncLoop.map(Chunks.of(ops, each), some -> post(some, false))
        .map(receipts -> receipts.get(0));
  }

  Future<Receipt> post(MemberOp op, boolean undo) {
    return mode.checkBeforeSending(op).compose(checked -> post(List.of(op), undo));
  }

  private record Posted(Receipt receipt, List<MemberOp> ops) {}

  /**
   * Sends ops, and stores them locally right away, so that they can be re-uploaded even if their
   * events never arrive.
   */
  private Future<Receipt> post(List<MemberOp> ops, boolean undo) {
    MemberOp last = ops.get(ops.size() - 1);
    return requests
        .post(
            "/groups/" + last.chat() + "/ops",
            ops.get(0).key(),
            author -> {
              JsonArray signed = new JsonArray();
              ops.forEach(
                  op -> signed.add(JsonTrees.of(SubmittedOpJson::write, signedBy(author, op))));
              JsonObject body = new JsonObject().put("ops", signed);
              return undo ? body.put("undo", true) : body;
            },
            json ->
                new Posted(ResponseReader.opReceipt(json, ops), ResponseReader.stamped(json, ops)))
        .onSuccess(posted -> ops.forEach(verifier::trust))
        .onSuccess(first -> newest.put(last.chat(), last.key()))
        .compose(posted -> mode.keep(posted.ops).map(posted.receipt));
  }

  /** Signs an op again for the receiving node, if necessary. Its id does not change. */
  private static MemberOp signedBy(RequestSigner author, MemberOp op) {
    return op.signed().origin().equals(author.node())
        ? op
        : author.record(op.signed().originTs(), op::signed);
  }
}
