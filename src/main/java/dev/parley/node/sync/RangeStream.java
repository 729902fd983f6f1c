package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Streams the records of a range from a peer, in the order of their positions. The next response
/// is requested while earlier ones are verified and stored.
final class RangeStream {

  /// How many more records than announced are accepted, since the peer may get late ones meanwhile.
  /// The next session gets the rest, once the peer has announced it.
  private static final int MAX_GROWTH = 65_536;

  private final SyncContext context;
  private final long announced;
  private final TwoInFlight storing = new TwoInFlight();

  /// The remainder of the range, whose records have not arrived.
  private Range rest;

  private long received;
  private boolean ended;

  RangeStream(SyncContext context, RangeTask task) {
    this.context = context;
    this.announced = task.theirs();
    this.rest = task.range();
  }

  /// Streams one range after the other, until all have ended or it is time to stop.
  static RequestWindow.Source all(List<RangeStream> streams, BooleanSupplier stop) {
    Deque<RangeStream> left = new ArrayDeque<>(streams);
    return new RequestWindow.Source() {
      @Override
      public boolean hasNext() {
        while (!left.isEmpty() && left.peek().ended) {
          left.poll();
        }
        return !left.isEmpty() && !stop.getAsBoolean();
      }

      @Override
      public Future<Future<Void>> next() {
        return left.peek().request();
      }
    };
  }

  /// Returns a task for the remainder of a range whose streaming was stopped early.
  Optional<RangeTask> rest() {
    long missing = Math.max(1, announced - received);
    return ended
        ? Optional.empty()
        : Optional.of(new RangeTask(RangeTask.Action.STREAM, rest, 0, missing, false));
  }

  private Future<Future<Void>> request() {
    return context.channel().ask(new SyncRequest.Scan(context.domain(), rest)).map(this::received);
  }

  /// Handles a page of streamed records. Completes when they are stored.
  private Future<Void> received(SyncResponse.Records answer) {
    List<byte[]> records = answer.records();
    if (records.isEmpty() && answer.more()) {
      throw new MalformedException("records", "continue after a response without any");
    }
    SyncContext.requireSize(records);
    Range requested = rest;
    if (answer.more()) {
      // Only the last record is decoded here; a worker checks the others.
      rest = rest.after(position(records.getLast()));
    }
    received += records.size();
    ended = !answer.more() || rest.isEmpty() || received > announced + MAX_GROWTH;
    Future<Void> checked = context.workers().run(() -> check(requested, records));
    return storing.run(() -> checked.compose(_ -> store(records)));
  }

  private @Nullable Void check(Range requested, List<byte[]> records) {
    Range allowed = requested;
    for (byte[] record : records) {
      BigInteger position = position(record);
      if (!allowed.contains(position)) {
        throw new MalformedException(
            "records", "are out of order, or of another range than requested");
      }
      allowed = allowed.after(position);
    }
    return null;
  }

  private BigInteger position(byte[] record) {
    return RecordPosition.of(context.domain(), record).number();
  }

  private Future<Void> store(List<byte[]> records) {
    return ChunkedStore.store(
            context.replica(), context.domain(), records, context.stats()::streamed)
        .mapEmpty();
  }
}
