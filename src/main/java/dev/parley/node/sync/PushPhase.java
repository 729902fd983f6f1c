package dev.parley.node.sync;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/// Sends the records that the peer misses, while the next ones are read from the store. Sends
/// nothing to a peer that pulls them itself.
final class PushPhase implements RequestWindow.Source {

  /// The size of one push, large enough to keep the peer busy until the next arrives.
  static final int MAX_BYTES = 1 << 20;

  /// The pipeline depth: the peer processes two pushes, one is in transit, and one is being read.
  private static final int MAX_IN_FLIGHT = 4;

  private final SyncContext context;

  /// The query for the next records in some ranges.
  private final Function<List<Range>, SyncQuery<SyncResponse.Records>> query;

  /// The ranges whose records were not read yet.
  private List<Range> unread;

  private PushPhase(
      SyncContext context,
      List<Range> ranges,
      Function<List<Range>, SyncQuery<SyncResponse.Records>> query) {
    this.context = context;
    this.query = query;
    this.unread = context.stats().needsPush() ? ranges : List.of();
  }

  /// Pushes the records of some ranges that have these short keys.
  static Future<Void> ofKeys(SyncContext context, List<Range> ranges, long[] keys) {
    return RequestWindow.run(
        MAX_IN_FLIGHT,
        new PushPhase(
            context,
            keys.length == 0 ? List.of() : ranges,
            rest ->
                new SyncQuery.ByShortKey(context.domain(), rest, context.salt(), keys, MAX_BYTES)));
  }

  /// Pushes all records of a range, as far as the time allows.
  static Future<Void> ofRange(SyncContext context, Range range) {
    return RequestWindow.run(
        MAX_IN_FLIGHT,
        new PushPhase(
            context,
            List.of(range),
            rest -> new SyncQuery.Scan(context.domain(), rest.getFirst(), MAX_BYTES)));
  }

  @Override
  public boolean hasNext() {
    if (!unread.isEmpty() && context.stats().isOverdue()) {
      context.stats().unfinished();
      return false;
    }
    return !unread.isEmpty();
  }

  @Override
  public Future<Future<Void>> next() {
    return context.read(query.apply(unread)).map(this::send);
  }

  private Future<Void> send(SyncResponse.Records found) {
    List<byte[]> records = found.records();
    unread = found.more() && !records.isEmpty() ? context.after(unread, records) : List.of();
    if (records.isEmpty()) {
      return Future.succeededFuture();
    }
    return context
        .channel()
        .ask(new SyncRequest.Push(context.domain(), records))
        .onSuccess(answer -> context.stats().pushed(answer.stored()))
        .<Void>mapEmpty()
        .recover(this::refused);
  }

  /// Abandons a push that the peer cannot store, since a smaller one would fail too.
  private Future<Void> refused(Throwable failure) {
    if (!(failure instanceof Unavailable)) {
      return Future.failedFuture(failure);
    }
    unread = List.of();
    context.stats().failed(failure);
    return Future.succeededFuture();
  }
}
