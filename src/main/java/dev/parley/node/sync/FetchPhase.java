package dev.parley.node.sync;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;

/// Fetches the records that are missing here, by short key.
final class FetchPhase implements RequestWindow.Source {

  private static final long[] NONE = {};

  private final SyncContext context;
  private final List<Range> ranges;
  private final long[] missing;
  private final TwoInFlight storing = new TwoInFlight();
  private int taken;

  /// The outstanding short keys, and the ranges that may still contain their records.
  private long[] requested = NONE;

  @LateInit private List<Range> unsearched;

  FetchPhase(SyncContext context, List<Range> ranges, long[] missing) {
    this.context = context;
    this.ranges = ranges;
    this.missing = missing;
  }

  @Override
  public boolean hasNext() {
    return requested.length > 0 || taken < missing.length;
  }

  @Override
  public Future<Future<Void>> next() {
    if (requested.length == 0) {
      int to = Math.min(missing.length, taken + SyncCodec.MAX_KEYS);
      requested = Arrays.copyOfRange(missing, taken, to);
      taken = to;
      unsearched = ranges;
    }
    return context
        .channel()
        .ask(new SyncRequest.Fetch(context.domain(), unsearched, ShortKeys.encode(requested)))
        .compose(this::received);
  }

  private Future<Future<Void>> received(SyncResponse.Records answer) {
    List<byte[]> records = answer.records();
    if (records.size() > requested.length) {
      throw new MalformedException("records", "are more than were asked for");
    }
    SyncContext.requireSize(records);
    if (!answer.more() || records.isEmpty()) {
      // The peer no longer has the other records, or has replaced them with better copies.
      requested = NONE;
      return Future.succeededFuture(storing.run(() -> store(records)));
    }
    // The response was truncated, so request the rest. Compute it before signature verification
    // occupies the workers.
    unsearched = context.after(unsearched, records);
    Future<long[]> rest =
        context
            .workers()
            .run(() -> ShortKeys.without(requested, records, context.domain(), context.salt()));
    Future<Void> stored = storing.run(() -> store(records));
    return rest.map(keys -> {
      requested = keys.length < requested.length ? keys : NONE;
      return stored;
    });
  }

  private Future<Void> store(List<byte[]> records) {
    return ChunkedStore.store(
            context.replica(), context.domain(), records, context.stats()::fetched)
        .mapEmpty();
  }
}
