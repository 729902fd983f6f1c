package dev.parley.node.store;

import static dev.parley.Wait.await;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Committed;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.events.EventVerticle;
import dev.parley.node.store.read.ReaderVerticle;
import dev.parley.node.store.read.StoreReads;
import dev.parley.node.store.write.WriterVerticle;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// The verticles of a [TestStore] in a Vert.x, with its insides in reach.
public final class RunningStore {

  final Vertx vertx;
  public final Addresses addresses;
  public final Queue<SignedRecord> committed = new ConcurrentLinkedQueue<>();
  public final AtomicInteger queued = new AtomicInteger();
  private final WriterVerticle verticle;
  private String writer;

  public RunningStore(Vertx vertx, TestStore store, StoreOptions options, int node) {
    this.vertx = vertx;
    addresses = Addresses.of(RecordFactory.node(node));
    BusCodec.registerAll(vertx.eventBus());
    vertx
        .eventBus()
        .<Committed>consumer(addresses.committed())
        .handler(message -> committed.addAll(message.body().records()));
    AtomicBoolean feedIsWaiting = new AtomicBoolean();
    StoreHealth health = new StoreHealth();
    verticle =
        new WriterVerticle(
            options, addresses, store.database, store.writes, null, queued, feedIsWaiting, health);
    writer = await(vertx.deployVerticle(verticle, worker(addresses.writer())));
    StoreReads reads =
        new StoreReads(
            store.database,
            store.counts,
            store.recentMessages,
            queued,
            health,
            store.roster,
            () -> store.nowMs,
            store.expiryClock::nowMs,
            store.purged);
    ReaderVerticle reader = new ReaderVerticle(addresses, reads, store.sync);
    await(vertx.deployVerticle(reader, worker(addresses.reader())));
    EventVerticle events =
        new EventVerticle(
            addresses, store.database, new HybridClock(InstantSource.system()), feedIsWaiting);
    await(vertx.deployVerticle(events, worker(addresses.events())));
  }

  private static DeploymentOptions worker(String pool) {
    return new DeploymentOptions()
        .setThreadingModel(ThreadingModel.WORKER)
        .setWorkerPoolName(pool)
        .setWorkerPoolSize(1);
  }

  public Future<Outcomes> submit(Source source, boolean untilDurable, SignedRecord... records) {
    Submission submission = new Submission(List.of(records), source, untilDurable);
    return vertx.eventBus().<Outcomes>request(addresses.writer(), submission).map(Message::body);
  }

  public Future<Outcomes> local(SignedRecord... records) {
    return submit(Source.LOCAL, false, records);
  }

  public <T> Future<T> ask(Query<T> query) {
    return vertx.eventBus().<T>request(addresses.reader(), query).map(Message::body);
  }

  /// Keeps the writer's only thread busy until the latch is released.
  public CountDownLatch holdWriter() throws InterruptedException {
    return hold(addresses.writer());
  }

  /// Keeps the thread that replays ordinary groups busy until the latch is released.
  CountDownLatch holdGroupReplays() throws InterruptedException {
    return hold(addresses.writer() + ".groups");
  }

  private CountDownLatch hold(String pool) throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch release = new CountDownLatch(1);
    vertx
        .createSharedWorkerExecutor(pool, 1)
        .executeBlocking(() -> {
          held.countDown();
          release.await();
          return null;
        });
    held.await();
    return release;
  }

  public void expireNow() {
    verticle.expireNow();
  }

  public Future<Void> undeployWriter() {
    return vertx.undeploy(writer);
  }
}
