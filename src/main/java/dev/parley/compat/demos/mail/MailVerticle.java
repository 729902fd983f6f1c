package dev.parley.compat.demos.mail;

import dev.parley.compat.demos.bus.MailBus;
import dev.parley.compat.demos.bus.MailChange;
import dev.parley.compat.demos.bus.MailChange.Done;
import dev.parley.compat.demos.bus.MailQuery;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.DiskGuard;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.Workers;
import dev.parley.node.store.db.WriteQueue;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The mail store's single writer, on one worker thread. With group commit, all queued changes
/// share one write, one audit log signature and one fsync, and are then acknowledged in order.
final class MailVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(MailVerticle.class);

  private static final long EXPIRY_MS = 600_000;
  private static final long EXPIRY_SOON_MS = 5_000;
  private static final int EXPIRY_CHUNK = 500;

  private static final int QUEUE_BYTES = 32 << 20;

  private final StoreOptions options;
  private final Addresses addresses;
  private final MailWrites writes;
  private final AtomicInteger queued;
  private final AtomicLong logged;
  private final StoreHealth health;
  private final DiskGuard disk;
  private MessageConsumer<MailChange.Batch> consumer;
  private WriteQueue<MailChange.Batch> queue;

  MailVerticle(
      StoreOptions options,
      Addresses addresses,
      Database database,
      MailWrites writes,
      AtomicInteger queued,
      AtomicLong logged,
      StoreHealth health) {
    this.options = options;
    this.addresses = addresses;
    this.writes = writes;
    this.queued = queued;
    this.logged = logged;
    this.health = health;
    this.disk = new DiskGuard(options, database, health);
  }

  @Override
  public Future<?> start() {
    disk.start(vertx);
    vertx.setTimer(EXPIRY_SOON_MS, _ -> expire());
    queue = new WriteQueue<>(context, bounds(), queued, disk, health, this::commit);
    consumer =
        vertx
            .eventBus()
            .<MailChange.Batch>localConsumer(MailBus.writer(addresses))
            .handler(queue::add);
    return consumer.completion();
  }

  @Override
  public Future<?> stop() {
    return consumer
        .unregister()
        .onComplete(_ -> {
          queue.stop();
          writes.close();
        })
        .compose(_ -> Workers.afterQueuedTasks(context));
  }

  private WriteQueue.Bounds<MailChange.Batch> bounds() {
    return new WriteQueue.Bounds<>(
        batch -> batch.changes().size(),
        options.queueLimit(),
        batch -> batch.changes().stream().mapToLong(MailChange::bytes).sum(),
        QUEUE_BYTES,
        false);
  }

  private void commit(List<Message<MailChange.Batch>> taken) {
    List<Done> done = new ArrayList<>(taken.size());
    disk.writing();
    try {
      for (Message<MailChange.Batch> message : taken) {
        done.add(apply(message.body()));
      }
      writes.write();
      if (options.durability() == Durability.ALWAYS) {
        disk.syncNow();
      }
      health.recovered();
    } catch (RocksDBException | RuntimeException e) {
      // Logs a stack trace only for a runtime exception, which indicates a bug.
      LOG.error(
          "cannot write the mail: {}", e.getMessage(), e instanceof RuntimeException ? e : null);
      writes.reset();
      disk.failed("the mail cannot be written: " + e.getMessage());
      queue.refuseAll(taken);
      return;
    }
    logged.set(writes.logged());
    for (int i = 0; i < taken.size(); i++) {
      taken.get(i).reply(done.get(i));
    }
  }

  private Done apply(MailChange.Batch batch) throws RocksDBException {
    List<PostResult> posted = new ArrayList<>(batch.changes().size());
    for (MailChange change : batch.changes()) {
      posted.add(writes.apply(change));
    }
    return new Done(posted);
  }

  /// Deletes one chunk of expired data, and yields to other writes before the next.
  private void expire() {
    if (queue.isStopped()) {
      return;
    }
    boolean more = false;
    try {
      disk.writing();
      boolean moreMessages = writes.expire(EXPIRY_CHUNK) == EXPIRY_CHUNK;
      more = writes.expireLog() || moreMessages;
    } catch (RocksDBException | RuntimeException e) {
      LOG.error("cannot delete expired messages: {}", e.getMessage());
      writes.reset();
    }
    if (more) {
      context.runOnContext(_ -> expire());
    } else {
      vertx.setTimer(EXPIRY_MS, _ -> expire());
    }
  }

  /// Serves mail store queries on its own worker thread.
  static final class Reader extends VerticleBase {

    private final Addresses addresses;
    private final MailReads reads;

    Reader(Addresses addresses, MailReads reads) {
      this.addresses = addresses;
      this.reads = reads;
    }

    @Override
    public Future<?> start() {
      return vertx
          .eventBus()
          .<MailQuery>localConsumer(MailBus.reader(addresses))
          .handler(this::answer)
          .completion();
    }

    private void answer(Message<MailQuery> message) {
      try {
        message.reply(reads.answer(message.body()));
      } catch (RuntimeException e) {
        LOG.error("cannot answer {}", message.body().getClass().getSimpleName(), e);
        WriteQueue.refuse(message, Refusal.UNAVAILABLE, "the mail cannot be read");
      }
    }
  }
}
