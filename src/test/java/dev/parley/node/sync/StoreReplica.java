package dev.parley.node.sync;

import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A replica on a real store that believes every signature.
final class StoreReplica implements Replica {

  private final InlineStore store;
  private final Duration retention;
  private final long nowMs;

  StoreReplica(InlineStore store, Duration retention, long nowMs) {
    this.store = store;
    this.retention = retention;
    this.nowMs = nowMs;
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return Future.succeededFuture(store.answer(query));
  }

  @Override
  public Future<Stored> store(Domain domain, List<byte[]> records) {
    List<SignedRecord> decoded = new ArrayList<>(records.size());
    records.forEach(encoded -> decoded.add(RecordCodec.decode(domain, encoded)));
    int stored = store.apply(decoded, Source.REPLICA).committed().size();
    return Future.succeededFuture(new Stored(stored, records.size() - stored, 0, 0));
  }

  @Override
  public long cutoffMs(Domain domain) {
    return Admission.cutoffMs(nowMs, retention);
  }

  @Override
  public long nowMs() {
    return nowMs;
  }
}
