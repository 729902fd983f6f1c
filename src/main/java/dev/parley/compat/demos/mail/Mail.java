package dev.parley.compat.demos.mail;

import dev.parley.compat.demos.bus.MailBus;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.db.Workers;
import dev.parley.node.store.integrity.IntegrityVerticle;
import dev.parley.node.store.retention.ExpiryClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The mail store of the Demos servers: its database and verticles.
public final class Mail implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Mail.class);

  private final MailOptions options;
  private final Database database;
  private final MailWrites writes;
  private final ExpiryClock expiryClock;
  private final AtomicInteger queued = new AtomicInteger();
  private final AtomicLong logged = new AtomicLong();
  private final StoreHealth health = new StoreHealth();
  private final List<String> deployments = new ArrayList<>();
  private @Nullable MessageConsumer<PeerClocks> clocks;

  private Mail(MailOptions options, Database database, InstantSource clock, LongSupplier nanoTime) {
    this.options = options;
    this.database = database;
    this.expiryClock =
        new ExpiryClock(
            database, clock, nanoTime, AuditLogWriter.newestMs(database), health.warnings());
    this.writes = new MailWrites(database, options, clock, expiryClock, UUID::randomUUID);
    recover();
    logged.set(writes.logged());
  }

  /// Opens the database. Blocks on the disk.
  ///
  /// @throws StoreException if the directory cannot be used, with an explanation for the operator
  public static Mail open(MailOptions options, InstantSource clock) {
    return open(options, clock, System::nanoTime);
  }

  static Mail open(MailOptions options, InstantSource clock, LongSupplier nanoTime) {
    Database database = Database.open(options.store(), MailColumn.LAYOUT);
    try {
      return new Mail(options, database, clock, nanoTime);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  public static boolean repair(StoreOptions options, boolean always, Consumer<String> out) {
    return Repair.database(
        options, MailColumn.LAYOUT, fresh -> new MailSalvage(fresh, options), always, out);
  }

  /// Recovers messages from a damaged log, and logs an error if some are missing.
  private void recover() {
    LostLetters lost = new LostLetters(writes.logged());
    if (database.recovery().each(batch -> batch.each(lost.of(database)))) {
      LOG.warn("{} messages were recovered from the damaged log of the mail", lost.post(writes));
      database.recovery().finish();
    }
    if (database.lacksWrites()) {
      LOG.error("messages are missing that the Demos servers had accepted");
    }
  }

  /// Deploys the writer and the readers, which are reachable only in this process.
  public Future<Void> deploy(Vertx vertx, Addresses addresses) {
    MailBus.registerCodecs(vertx.eventBus());
    MailVerticle writer =
        new MailVerticle(options.store(), addresses, database, writes, queued, logged, health);
    clocks = expiryClock.listen(vertx, addresses);
    MailReads reads = new MailReads(database, logged, health);
    return vertx
        .deployVerticle(writer, Workers.options(MailBus.writer(addresses), 1))
        .onSuccess(deployments::add)
        .compose(_ ->
            vertx.deployVerticle(
                () -> new MailVerticle.Reader(addresses, reads),
                Workers.options(MailBus.reader(addresses), options.store().readers())))
        .onSuccess(deployments::add)
        .compose(_ ->
            vertx.deployVerticle(
                new IntegrityVerticle(database, null, 0, IntegrityVerticle.FIRST_ROUND_MS),
                Workers.options(MailBus.reader(addresses) + ".integrity", 1)))
        .onSuccess(deployments::add)
        .mapEmpty();
  }

  /// Returns the mail store's health warnings. Does not block.
  public List<Warning> warnings() {
    return health.warnings().with(database.damage());
  }

  /// Undeploys the verticles, after the writer has finished accepted changes.
  public Future<Void> undeploy(Vertx vertx) {
    Future<Void> silent = clocks == null ? Future.succeededFuture() : clocks.unregister();
    return silent.compose(_ -> Store.undeploy(vertx, deployments));
  }

  @Override
  public void close() {
    database.close();
  }
}
