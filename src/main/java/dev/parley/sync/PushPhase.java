package dev.parley.sync;

import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;

/** Sends the records that the peer misses, while the next ones are read from the store. */
final class PushPhase implements Pipeline.Source {

  private static final long[] NONE = {};

  /** Keeps the peer busy until the next push arrives. */
  private static final int MAX_BYTES = 1 << 20;

  private final SyncContext context;
  private final List<Integer> days;
  private final long[] surplus;
  private int taken;

  /** Keys whose records were not read yet. */
  private long[] unread = NONE;

  private Bytes readUpTo = Bytes.EMPTY;

  PushPhase(SyncContext context, List<Integer> days, long[] surplus) {
    this.context = context;
    this.days = days;
    this.surplus = surplus;
  }

  @Override
  public boolean hasNext() {
    return unread.length > 0 || taken < surplus.length;
  }

  @Override
  public Future<Future<Void>> next() {
    if (unread.length == 0) {
      int to = Math.min(surplus.length, taken + SyncCodec.MAX_KEYS);
      unread = Arrays.copyOfRange(surplus, taken, to);
      taken = to;
      readUpTo = Bytes.EMPTY;
    }
    return context
        .replica()
        .ask(
            new SyncQuery.ByShortKey(
                context.domain(),
                days,
                context.span(),
                context.salt(),
                unread,
                Long.SIZE,
                readUpTo,
                MAX_BYTES))
        .compose(this::send);
  }

  private Future<Future<Void>> send(SyncAnswer.Records found) {
    List<byte[]> records = found.records();
    if (records.isEmpty()) {
      unread = NONE;
      return Future.succeededFuture(Future.succeededFuture());
    }
    Future<Void> pushed =
        context
            .channel()
            .ask(new SyncRequest.Push(context.domain(), records))
            .onSuccess(answer -> context.stats().pushed(answer.stored()))
            .mapEmpty();
    if (!found.more()) {
      unread = NONE;
      return Future.succeededFuture(pushed);
    }
    readUpTo = RecordPosition.of(context.domain(), records.get(records.size() - 1)).bytes();
    return context
        .workers()
        .run(() -> ShortKeys.without(unread, records, context.domain(), context.salt()))
        .map(
            rest -> {
              unread = rest.length < unread.length ? rest : NONE;
              return pushed;
            });
  }
}
