package dev.parley.node.sync;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;
import java.util.List;

/// A channel straight to a server that counts what is streamed, and may break.
final class ScanChannel implements SyncChannel {

  private final CountedChannel channel;
  private int breakAt = Integer.MAX_VALUE;

  /// Answers that hold parts of streams, and their records.
  int lots;

  int streamed;

  /// What happens between the digests and the first stream.
  Runnable beforeFirstLot = () -> {};

  /// Whether to leave out all of a lot but its last record.
  boolean onlyLast;

  ScanChannel(SyncServer server) {
    channel = new CountedChannel(server);
  }

  /// So many parts of streams come through, and nothing after them.
  ScanChannel breakingAt(int lots) {
    breakAt = lots;
    return this;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
    if (lots >= breakAt) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "the line broke"));
    }
    if (lots == 0 && request instanceof SyncRequest.Scan) {
      beforeFirstLot.run();
    }
    return request instanceof SyncRequest.Scan || request instanceof SyncRequest.Fetch
        ? channel.ask(request).map(answer -> (A) count((SyncResponse.Records) answer))
        : channel.ask(request);
  }

  private SyncResponse count(SyncResponse.Records answer) {
    List<byte[]> records = answer.records();
    List<byte[]> come = onlyLast ? records.subList(records.size() - 1, records.size()) : records;
    lots++;
    streamed += come.size();
    return new SyncResponse.Records(come, answer.more());
  }
}
