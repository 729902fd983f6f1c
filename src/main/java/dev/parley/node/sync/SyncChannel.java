package dev.parley.node.sync;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;

/// A sync stream to a peer, whose responses arrive in request order.
interface SyncChannel {

  /// Sends a request; fails if the stream does, or the peer responds with an error.
  <A extends SyncResponse> Future<A> ask(SyncRequest<A> request);

  /// Bytes sent and received, with the lengths of the frames; 0 if they are not counted.
  default long bytes() {
    return 0;
  }

  /// How many requests were sent while no response was outstanding; 0 if they are not counted.
  default int roundTrips() {
    return 0;
  }
}
