package dev.parley.node.replication.verification;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Client of the store's verticles on the event bus.
public final class BusStore implements RecordStore {

  private final Vertx vertx;
  private final Addresses addresses;
  private final InstantSource clock;
  private final boolean isPrivate;

  /// The retention cutoffs, cached for a few seconds. A stale value is harmless, since the store
  /// applies its own.
  private final Map<Domain, Long> cutoffs = new ConcurrentHashMap<>();

  public BusStore(Vertx vertx, Addresses addresses, InstantSource clock, boolean isPrivate) {
    this.isPrivate = isPrivate;
    this.vertx = vertx;
    this.addresses = addresses;
    this.clock = clock;
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return vertx.eventBus().<A>request(addresses.reader(), query).map(Message::body);
  }

  @Override
  public Future<List<Outcome>> submit(List<SignedRecord> records) {
    return submit(new Submission(records, Source.REPLICA, false));
  }

  /// Applies the verified records of a sibling, and completes when they are durable.
  public Future<List<Outcome>> commit(List<SignedRecord> records) {
    return submit(new Submission(records, Source.SIBLING, true));
  }

  private Future<List<Outcome>> submit(Submission submission) {
    return vertx
        .eventBus()
        .<Outcomes>request(addresses.writer(), submission)
        .map(answer -> answer.body().outcomes());
  }

  @Override
  public void compareClocks(PeerClocks clocks) {
    vertx.eventBus().publish(addresses.clocks(), clocks);
    for (Domain domain : Domain.values()) {
      if (domain.expires()) {
        ask(new SyncQuery.Cutoff(domain)).onSuccess(found -> cutoffs.put(domain, found.cutoffMs()));
      }
    }
  }

  @Override
  public boolean isPrivate() {
    return isPrivate;
  }

  @Override
  public long cutoffMs(Domain domain) {
    return cutoffs.getOrDefault(domain, 0L);
  }

  @Override
  public long nowMs() {
    return clock.millis();
  }
}
