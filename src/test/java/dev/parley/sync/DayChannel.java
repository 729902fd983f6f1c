package dev.parley.sync;

import dev.parley.bus.SyncAnswer;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import io.vertx.core.Future;
import java.util.List;

/** A channel straight to a server that counts what is streamed, and may break. */
final class DayChannel implements SyncChannel {

  private final CountedChannel channel;
  private int breakAt = Integer.MAX_VALUE;

  /** Answers that hold parts of days, and their records. */
  int lots;

  int streamed;

  /** What happens between the promise of the days and their streams. */
  Runnable beforeFirstLot = () -> {};

  /** Whether to leave out all of a lot but its last record. */
  boolean onlyLast;

  DayChannel(SyncServer server) {
    channel = new CountedChannel(server);
  }

  /** So many parts of days come through, and nothing after them. */
  DayChannel breakingAt(int lots) {
    breakAt = lots;
    return this;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <A extends SyncAnswer> Future<A> ask(SyncRequest<A> request) {
    if (lots >= breakAt) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "the line broke"));
    }
    if (lots == 0 && request instanceof SyncRequest.Day) {
      beforeFirstLot.run();
    }
    return request instanceof SyncRequest.Day
        ? channel.ask(request).map(answer -> (A) count((SyncAnswer.Records) answer))
        : channel.ask(request);
  }

  private SyncAnswer count(SyncAnswer.Records day) {
    List<byte[]> records = day.records();
    List<byte[]> come = onlyLast ? records.subList(records.size() - 1, records.size()) : records;
    lots++;
    streamed += come.size();
    return new SyncAnswer.Records(come, day.more());
  }
}
