package dev.parley.client.groups;

import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The attempts to make one change. If the node refuses its op as stale, the op is signed again with
 * the new heads, and with the joins that the node says it lacks.
 *
 * @param <T> the node's answer to an op that it has stored
 */
public final class OpAttempts<T> {

  /** How often an op is signed without learning of further joins. */
  static final int ATTEMPTS = 3;

  /** How often one op is signed again with further joins; a hostile node has no end of them. */
  private static final int ROUNDS = 200;

  /** The kind of a chat, and the ops that the next op must name. */
  public record Heads(ChatKind kind, List<Hash> ids) {}

  /** One author's access to one chat, over HTTP or inside a node. */
  public interface Target<T> {

    Future<Heads> heads();

    /** Fails unless the ids from a refusal may be signed. A node trusts its own store. */
    default Future<?> verify(List<Hash> ids) {
      return Future.succeededFuture();
    }

    Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change);

    Future<T> store(MemberOp op);

    /** Stores ops of which each names the one before it. */
    Future<?> storeAll(List<MemberOp> chain);

    /** The joins that a stale op lacks, if any; empty if the op has failed for another reason. */
    Optional<List<Hash>> unseen(Throwable failure);
  }

  private final Target<T> target;
  private final Change change;
  private final IntConsumer budget;

  /** All the limited ops that the node has asked for. */
  private final Set<Hash> asked = new HashSet<>();

  /** Those of them that no stored op has named yet. */
  private final Set<Hash> unseen = new LinkedHashSet<>();

  private int attempts = ATTEMPTS;
  private int rounds = ROUNDS;

  private OpAttempts(Target<T> target, Change change, IntConsumer budget) {
    this.target = target;
    this.change = change;
    this.budget = budget;
  }

  /**
   * @param budget is told how many more joins the op is about to confirm, and throws to prevent it
   */
  public static <T> Future<T> run(Target<T> target, Change change, IntConsumer budget) {
    return run(target, change, budget, List.of());
  }

  /**
   * @param alsoAfter ops to name whether or not the node asks for them
   */
  static <T> Future<T> run(
      Target<T> target, Change change, IntConsumer budget, List<Hash> alsoAfter) {
    OpAttempts<T> attempts = new OpAttempts<>(target, change, budget);
    attempts.unseen.addAll(alsoAfter);
    return attempts.attempt();
  }

  private Future<T> attempt() {
    return target
        .heads()
        .compose(heads -> prev(heads).compose(prev -> target.sign(heads.kind(), prev, change)))
        .compose(target::store)
        .recover(this::again);
  }

  private Future<T> again(Throwable failure) {
    Optional<List<Hash>> missingOps = target.unseen(failure);
    if (missingOps.isEmpty()) {
      return Future.failedFuture(failure);
    }
    List<Hash> more = missingOps.get().stream().filter(asked::add).toList();
    if (more.isEmpty() ? --attempts == 0 : --rounds == 0) {
      return Future.failedFuture(failure);
    }
    budget.accept(more.size());
    unseen.addAll(more);
    return target.verify(more).compose(verified -> attempt());
  }

  /** The ids for the op. Those that don't fit are first named by a chain of configures. */
  private Future<Collection<Hash>> prev(Heads heads) {
    Set<Hash> all = new LinkedHashSet<>(heads.ids());
    all.addAll(unseen);
    if (all.size() <= Limits.PREV_OPS) {
      return Future.succeededFuture(all);
    }
    Deque<Hash> left = new ArrayDeque<>(all);
    List<MemberOp> chain = new ArrayList<>();
    Future<?> signed = Future.succeededFuture();
    for (int count = all.size(); count > Limits.PREV_OPS; count -= Limits.PREV_OPS - 1) {
      signed = signed.compose(before -> nameFirst(heads.kind(), left)).map(chain::add);
    }
    return signed
        .compose(done -> target.storeAll(chain))
        .map(
            stored -> {
              unseen.retainAll(left);
              return left;
            });
  }

  /** Replaces the first ids with that of a configure which names them. */
  private Future<MemberOp> nameFirst(ChatKind kind, Deque<Hash> ids) {
    List<Hash> first = Stream.generate(ids::pop).limit(Limits.PREV_OPS).toList();
    return target
        .sign(kind, first, Change.configure(Terms.NONE))
        .map(
            op -> {
              ids.push(op.key());
              return op;
            });
  }
}
