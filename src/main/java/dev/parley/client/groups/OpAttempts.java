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

/// The optimistic retry loop for one group change. If the node rejects the op as stale, it is
/// signed again with the new heads, and with the joins that the node requires it to reference.
///
/// @param <T> the node's response to a stored op
public final class OpAttempts<T> {

  /// The maximum number of attempts that fail without the node reporting further joins.
  static final int ATTEMPTS = 3;

  /// The maximum number of retries with further joins, of which a malicious node could report any
  /// number.
  private static final int ROUNDS = 200;

  /// The kind of a chat, and the ops that the next op must reference.
  public record Heads(ChatKind kind, List<Hash> ids) {}

  /// One author's access to one chat, over HTTP or inside a node.
  public interface Target<T> {

    Future<Heads> heads();

    /// Verifies the op ids from a rejection before they are signed. By default a no-op, since a
    /// node trusts its own store.
    default Future<?> verify(List<Hash> ids) {
      return Future.succeededFuture();
    }

    Future<MemberOp> sign(ChatKind kind, Collection<Hash> prev, Change change);

    Future<T> store(MemberOp op);

    /// Stores a chain of ops, each of which references its predecessor.
    Future<?> storeAll(List<MemberOp> chain);

    /// Returns the joins that a stale op failed to reference; an empty optional for any other
    /// failure.
    Optional<List<Hash>> unseen(Throwable failure);
  }

  private final Target<T> target;
  private final Change change;
  private final IntConsumer budget;

  /// All limited ops that the node has required the op to reference.
  private final Set<Hash> asked = new HashSet<>();

  /// The required limited ops that no stored op references yet.
  private final Set<Hash> unseen = new LinkedHashSet<>();

  private int attempts = ATTEMPTS;
  private int rounds = ROUNDS;

  private OpAttempts(Target<T> target, Change change, IntConsumer budget) {
    this.target = target;
    this.change = change;
    this.budget = budget;
  }

  /// @param budget receives the number of further joins that the op would confirm, and throws to
  ///   prevent that
  public static <T> Future<T> run(Target<T> target, Change change, IntConsumer budget) {
    return run(target, change, budget, List.of());
  }

  /// @param alsoAfter ops to reference even if the node does not require them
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
    return target.verify(more).compose(_ -> attempt());
  }

  /// Returns the op's parents. If there are too many, a chain of empty configure ops references the
  /// excess first.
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
      signed = signed.compose(_ -> nameFirst(heads.kind(), left)).map(chain::add);
    }
    return signed
        .compose(_ -> target.storeAll(chain))
        .map(_ -> {
          unseen.retainAll(left);
          return left;
        });
  }

  /// Replaces the first ids in the queue with that of a new configure op which references them.
  private Future<MemberOp> nameFirst(ChatKind kind, Deque<Hash> ids) {
    List<Hash> first = Stream.generate(ids::pop).limit(Limits.PREV_OPS).toList();
    return target
        .sign(kind, first, Change.configure(Terms.NONE))
        .map(op -> {
          ids.push(op.key());
          return op;
        });
  }
}
