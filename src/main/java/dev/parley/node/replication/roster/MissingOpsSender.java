package dev.parley.node.replication.roster;

import dev.parley.node.bus.RosterQuery;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Sends a peer the roster ops that it is missing, oldest first.
final class MissingOpsSender {

  /// The search rounds for the peer's position in the op history. Each narrows it 256-fold; the
  /// remainder is sent.
  private static final int ROUNDS = 3;

  private final RosterStore store;
  private final Function<JoinRequest, Future<Buffer>> peer;
  private final List<Hash> had;

  private MissingOpsSender(
      RosterStore store, Function<JoinRequest, Future<Buffer>> peer, List<Hash> had) {
    this.store = store;
    this.peer = peer;
    this.had = new ArrayList<>(had);
  }

  /// Sends ops with their ancestors. After an interruption, the next call resumes from what the
  /// peer has.
  ///
  /// @param peer sends a request to the peer
  /// @param had ops that the peer is known to have
  static Future<Void> show(
      RosterStore store,
      Function<JoinRequest, Future<Buffer>> peer,
      List<Hash> tips,
      List<Hash> had) {
    if (had.containsAll(tips)) {
      return Future.succeededFuture();
    }
    MissingOpsSender sender = new MissingOpsSender(store, peer, had);
    return sender
        .ask(tips.subList(0, Math.min(tips.size(), JoinRequest.MAX_ITEMS)))
        .compose(_ -> sender.missing(tips, ROUNDS))
        .compose(sender::send);
  }

  /// Returns whether the peer has any of these ops.
  private Future<Boolean> ask(List<Hash> ids) {
    return peer.apply(new JoinRequest.Has(ids)).map(JoinRequest::decodeIds).map(had::addAll);
  }

  private Future<List<Hash>> missing(List<Hash> tips, int rounds) {
    return store
        .ops(new RosterQuery.Ancestors(tips, List.copyOf(had)))
        .compose(ops ->
            ops.isEmpty() || rounds == 0
                ? Future.succeededFuture(ops)
                : ask(sample(ops))
                    .compose(any -> any ? missing(tips, rounds - 1) : Future.succeededFuture(ops)));
  }

  private static List<Hash> sample(List<Hash> ops) {
    int count = Math.min(ops.size(), JoinRequest.MAX_ITEMS);
    return IntStream.range(0, count)
        .mapToObj(i -> ops.get((int) ((long) i * ops.size() / count)))
        .toList();
  }

  private Future<Void> send(List<Hash> ops) {
    Promise<Void> sent = Promise.promise();
    sendFrom(ops, 0, sent);
    return sent.future();
  }

  private void sendFrom(List<Hash> ops, int first, Promise<Void> sent) {
    if (first == ops.size()) {
      sent.complete();
      return;
    }
    List<Hash> next = ops.subList(first, Math.min(ops.size(), first + JoinRequest.MAX_ITEMS));
    store
        .records(Domain.MEMBERS, next, JoinRequest.MAX_OPS_BYTES)
        .compose(page -> peer.apply(new JoinRequest.Ops(page)).map(page.size()))
        .onComplete(
            count -> sendFrom(ops, first + (count == 0 ? next.size() : count), sent), sent::fail);
  }
}
