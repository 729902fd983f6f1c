package dev.parley.sync;

import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.protocol.Range;
import io.vertx.core.Future;
import java.util.List;

/** Sends the records that the peer misses, while the next ones are read from the store. */
final class PushPhase implements Pipeline.Source {

  /** Keeps the peer busy until the next push arrives. */
  private static final int MAX_BYTES = 1 << 20;

  private final SyncContext context;
  private final long[] surplus;

  /** The ranges whose records were not read yet. */
  private List<Range> unread;

  PushPhase(SyncContext context, List<Range> ranges, long[] surplus) {
    this.context = context;
    this.surplus = surplus;
    this.unread = surplus.length == 0 ? List.of() : ranges;
  }

  @Override
  public boolean hasNext() {
    return !unread.isEmpty();
  }

  @Override
  public Future<Future<Void>> next() {
    return context
        .read(
            new SyncQuery.ByShortKey(context.domain(), unread, context.salt(), surplus, MAX_BYTES))
        .map(this::send);
  }

  private Future<Void> send(SyncAnswer.Records found) {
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

  /** A peer that cannot store these records cannot store fewer either, so they are given up. */
  private Future<Void> refused(Throwable failure) {
    if (!(failure instanceof Unavailable)) {
      return Future.failedFuture(failure);
    }
    unread = List.of();
    context.stats().failed(failure);
    return Future.succeededFuture();
  }
}
