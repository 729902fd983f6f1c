package dev.parley.sync;

import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.sync.sketch.Peeler;
import dev.parley.sync.sketch.Sketch;
import dev.parley.sync.sketch.SketchSize;
import dev.parley.sync.sketch.Symbols;
import io.vertx.core.Future;
import java.util.List;

/** Finds the differences of some days by a sketch, then exchanges the records. */
final class SketchPhase {

  /** Symbols of one sketch; the next session finds the differences that need more. */
  private static final int MAX_SYMBOLS = 1 << 21;

  /** The peer works on two pushes, one is on its way, and one is being read. */
  private static final int MAX_PUSHES = 4;

  private final SyncContext context;
  private final List<Integer> days;
  private final boolean compact;

  /** How later requests name the days: not at all in the compact encoding. */
  private final List<Integer> sameDays;

  /** The size of the peer's set. */
  private int theirSize;

  private Peeler peeler;

  SketchPhase(SyncContext context, List<Integer> days, boolean compact) {
    this.context = context;
    this.days = days;
    this.compact = compact;
    this.sameDays = compact ? List.of() : days;
  }

  /**
   * @param estimate about how many records differ
   */
  Future<Void> run(long estimate) {
    int first = SketchSize.first(estimate);
    // Both nodes read their short keys at the same time.
    Future<SyncAnswer.Sketch> symbols = ask(days, 0, first);
    return context
        .replica()
        .ask(new SyncQuery.ShortKeys(context.domain(), days, context.span(), context.salt()))
        .compose(
            own -> {
              peeler = new Peeler(new Sketch(own.shortKeys()));
              return symbols.compose(answer -> peel(answer, first));
            })
        .compose(done -> exchange());
  }

  private Future<SyncAnswer.Sketch> ask(List<Integer> ofDays, int from, int count) {
    return context.channel().ask(new SyncRequest.Sketch(context.domain(), ofDays, from, count));
  }

  private Future<Void> peel(SyncAnswer.Sketch answer, int count) {
    return context
        .workers()
        .run(() -> add(answer.symbols(), count))
        .compose(
            next ->
                next == 0 || peeler.received() + next > MAX_SYMBOLS
                    ? Future.succeededFuture()
                    : ask(sameDays, peeler.received(), next).compose(more -> peel(more, next)));
  }

  /** Runs on a worker and returns how many more symbols are needed. */
  private int add(byte[] encoded, int count) {
    Symbols symbols = Symbols.decode(encoded, count);
    if (compact) {
      symbols.restoreCounts(peeler.received(), theirSize);
    }
    if (peeler.received() == 0) {
      theirSize = symbols.count(0);
    }
    peeler.add(symbols);
    return peeler.isDone() ? 0 : peeler.next();
  }

  private Future<Void> exchange() {
    long[] missing = peeler.missing();
    long[] surplus = peeler.surplus();
    context.stats().differs(missing.length, surplus.length);
    FetchPhase fetch = new FetchPhase(context, sameDays, missing, compact);
    PushPhase push = new PushPhase(context, days, surplus);
    return Pipeline.run(SyncContext.MAX_IN_FLIGHT, fetch)
        .compose(done -> Pipeline.run(MAX_PUSHES, push));
  }
}
