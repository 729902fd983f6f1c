package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.sketch.PeelingDecoder;
import dev.parley.node.sync.sketch.Sketch;
import dev.parley.node.sync.sketch.SketchSize;
import dev.parley.node.sync.sketch.Symbols;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the differences of some ranges by a sketch, then exchanges the records.
final class SketchPhase {

  /// A sketch needs about 1.4 symbols for each difference. One that needs more than this many, plus
  /// [#SYMBOLS_PER_RECORD] for each record, is of a set that has changed, or it is made up.
  private static final int SPARE_SYMBOLS = 4_096;

  private static final int SYMBOLS_PER_RECORD = 2;

  private final SyncContext context;
  private final List<Range> ranges;
  private final long maxSymbols;
  private @Nullable PeelingDecoder peeler;

  /// @param ranges in ascending order
  /// @param records how many records both nodes together have in them
  SketchPhase(SyncContext context, List<Range> ranges, long records) {
    this.context = context;
    this.ranges = ranges;
    this.maxSymbols = SPARE_SYMBOLS + SYMBOLS_PER_RECORD * records;
  }

  /// @param estimate about how many records differ
  Future<Void> run(long estimate) {
    int first = SketchSize.first(estimate);
    // Both nodes read their short keys at the same time.
    Future<SyncResponse.Sketch> symbols = ask(0, first);
    return context
        .read(new SyncQuery.ShortKeys(context.domain(), ranges, context.salt()))
        .compose(own -> {
          if (own.more()) {
            throw Unavailable.changed();
          }
          peeler = new PeelingDecoder(new Sketch(own.shortKeys()));
          return symbols.compose(answer -> peel(answer, first));
        })
        .compose(_ -> exchange());
  }

  private Future<SyncResponse.Sketch> ask(int from, int count) {
    return context.channel().ask(new SyncRequest.Sketch(context.domain(), ranges, from, count));
  }

  private Future<Void> peel(SyncResponse.Sketch answer, int count) {
    return context
        .workers()
        .run(() -> add(answer.symbols(), count))
        .compose(wanted -> {
          int next = (int) Math.min(wanted, maxSymbols - requireNonNull(peeler).received());
          if (wanted == 0) {
            return Future.succeededFuture();
          } else if (next <= 0) {
            throw Unavailable.changed();
          }
          return ask(peeler.received(), next).compose(more -> peel(more, next));
        });
  }

  /// Runs on a worker and returns how many more symbols are needed.
  private int add(byte[] encoded, int count) {
    requireNonNull(peeler).add(Symbols.decode(encoded, count));
    return peeler.isDone() ? 0 : peeler.next();
  }

  private Future<Void> exchange() {
    long[] missing = requireNonNull(peeler).missing();
    long[] surplus = peeler.surplus();
    peeler = null;
    return RequestWindow.run(SyncContext.MAX_IN_FLIGHT, new FetchPhase(context, ranges, missing))
        .compose(_ -> PushPhase.ofKeys(context, ranges, surplus))
        // A range that fails is compared again, and must not be counted twice.
        .onSuccess(_ -> context.stats().differs(missing.length, surplus.length));
  }
}
