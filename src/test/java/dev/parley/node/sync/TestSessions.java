package dev.parley.node.sync;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.Random;
import java.util.function.BiFunction;

/// Both sides of a session, without streams and without worker threads.
final class TestSessions {

  /// Makes a session push too, as with a peer that never pulls.
  static final SessionStats.Listener PUSHING =
      new SessionStats.Listener() {
        @Override
        public boolean needsPush(Domain domain) {
          return true;
        }
      };

  private TestSessions() {}

  static SyncServer server(Replica replica, Random random) {
    return server(replica, random, SyncServer.MAX_RECORD_BYTES);
  }

  static SyncServer server(Replica replica, Random random, int maxRecordBytes) {
    return new SyncServer(replica, null, random, shared(maxRecordBytes));
  }

  static SyncServer.Shared shared(int maxRecordBytes) {
    return SyncServer.Shared.of(WorkerPool.INLINE, () -> maxRecordBytes, (_, _) -> {});
  }

  static RangeSync asker(Replica replica, SyncChannel channel, Random random) {
    return asker(replica, channel, random, WorkerPool.INLINE);
  }

  static RangeSync asker(Replica replica, SyncChannel channel, Random random, WorkerPool workers) {
    return new RangeSync(replica, channel, Domain.MESSAGES, random, workers, PUSHING);
  }

  /// A channel whose answers are replaced by others of the same type.
  static SyncChannel altered(
      SyncChannel channel, BiFunction<SyncRequest<?>, SyncResponse, SyncResponse> change) {
    return new SyncChannel() {
      @Override
      @SuppressWarnings("unchecked")
      public <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
        return channel.ask(request).map(answer -> (A) change.apply(request, answer));
      }
    };
  }
}
