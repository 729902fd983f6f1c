package dev.parley.node.startup;

import static java.util.Objects.requireNonNull;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.Signatures;
import dev.parley.node.CannotStartException;
import dev.parley.node.backup.BackupSchedule;
import dev.parley.node.backup.RecoveryNotes;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Query;
import dev.parley.node.config.Exposure;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FilesVerticle;
import dev.parley.node.roster.MembershipClient;
import dev.parley.node.roster.MembershipSetup;
import dev.parley.node.roster.MembershipVerticle;
import dev.parley.node.roster.NodeMembership;
import dev.parley.node.store.Store;
import dev.parley.node.store.purge.UndoFiles;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.net.URI;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Determines the access mode, and runs the database, file storage and backups. A process without
/// the store role gets the access mode from the process that has it.
public final class StorePart implements NodePart {

  private static final Logger LOG = LoggerFactory.getLogger(StorePart.class);

  private static final long PROBE_MS = 2_000;

  private final Vertx vertx;
  private final NodeOptions options;
  private final KeyPart key;
  private NodeMembership membership = NodeMembership.LOCAL;

  /// The store and the membership verticle exist only with the role store.
  private @Nullable Store store;

  private @Nullable MembershipVerticle founder;

  StorePart(Vertx vertx, NodeOptions options, KeyPart key) {
    this.vertx = vertx;
    this.options = options;
    this.key = key;
  }

  @Override
  public Future<?> start(Closers closers) {
    if (options.roles().contains(NodeRole.STORE)) {
      return deploy(closers);
    }
    return options.roles().isEmpty() ? Future.succeededFuture() : follow(closers);
  }

  public NodeMembership membership() {
    return membership;
  }

  public @Nullable JoinLink firstLink() {
    return founder == null ? null : founder.firstLink();
  }

  Future<Void> setPublicUrl(URI url) {
    return founder == null ? Future.succeededFuture() : founder.setPublicUrl(url);
  }

  public Future<Void> admit(Address user) {
    return membership.isPrivate()
        ? changeRoster(verticle -> verticle.admit(user))
        : Future.succeededFuture();
  }

  public Future<Void> remove(Address user) {
    return changeRoster(verticle -> verticle.remove(user));
  }

  public Future<JoinLink> inviteNode() {
    return changeRoster(MembershipVerticle::inviteNode);
  }

  private <T> Future<T> changeRoster(Function<MembershipVerticle, Future<T>> change) {
    if (!membership.isPrivate()) {
      return Future.failedFuture(
          new IllegalStateException(
              "the node has no roster, since its access is "
                  + membership.access()
                  + ", not private"));
    }
    return founder == null
        ? Future.failedFuture(
            new IllegalStateException("only the process with the role store can change the roster"))
        : change.apply(founder);
  }

  private Future<?> deploy(Closers closers) {
    MembershipSetup setup = new MembershipSetup(key.node(), options.membership(), options.store());
    Addresses addresses = key.node().addresses();
    return requireNoOtherStore()
        .compose(_ -> setup.run(Exposure.exposure(options), key.signingKey()))
        .compose(file -> {
          membership = file.membership();
          founder = new MembershipVerticle(key.node(), file, key.signingKey());
          return vertx.executeBlocking(() -> open(setup, closers));
        })
        .compose(_ -> openedStore().deploy(vertx, addresses))
        .compose(_ -> closers.deploy(vertx, files(addresses)))
        .map(_ -> scheduleBackups(closers))
        .compose(_ -> closers.deploy(vertx, requireNonNull(founder)));
  }

  /// Fails if another store has the same key: each would get only half of the records.
  private Future<Void> requireNoOtherStore() {
    DeliveryOptions soon = new DeliveryOptions().setSendTimeout(PROBE_MS);
    return vertx
        .eventBus()
        .request(key.node().addresses().reader(), new Query.Stats(), soon)
        .transform(answer ->
            answer.failed()
                ? Future.succeededFuture()
                : Future.failedFuture(
                    new CannotStartException(
                        CannotStartException.Reason.ALREADY_RUNNING,
                        "another node with the key "
                            + options.keyFile()
                            + " keeps records in this process or cluster")));
  }

  private @Nullable Void open(MembershipSetup setup, Closers closers) {
    store = Store.open(options.store().withNetwork(membership.network()), options.clock());
    closers.add(() -> vertx.executeBlocking(Executors.callable(openedStore()::close)));
    closers.add(() -> openedStore().undeploy(vertx));
    if (membership.isPrivate()) {
      UndoFiles copies =
          UndoFiles.in(options.data().resolve("purged"), options.store(), options.clock());
      store.keepPurged(copies, new Signatures(Secp256k1.load())::verify);
    }
    setup.markDatabase(membership);
    store
        .health()
        .setSaved(() -> new RecoveryNotes(options.data()).read(options.clock().instant()));
    if (key.hasLostRecords()) {
      store.markRecordsMissing();
    }
    return null;
  }

  private FilesVerticle files(Addresses addresses) {
    return FilesVerticle.of(
        addresses, FileDirectory.in(options.data()), openedStore(), options.store());
  }

  private @Nullable Void scheduleBackups(Closers closers) {
    if (options.backup().directory() != null) {
      BackupSchedule backups =
          new BackupSchedule(
              options,
              openedStore().health().warnings(),
              () -> membership.isPrivate() && openedStore().roster().current().nodes().isEmpty());
      if (membership.isPrivate()) {
        openedStore().roster().onChange(_ -> backups.rosterChanged());
        // The roster may also have changed just before the last shutdown.
        backups.rosterChanged();
      }
      backups.start();
      closers.add(() -> vertx.executeBlocking(backups::stop));
    }
    return null;
  }

  /// Waits for the access mode from the cluster's store process, before any port is opened.
  private Future<?> follow(Closers closers) {
    MembershipClient client = new MembershipClient(key.node());
    return client
        .await(options.membership(), Exposure.exposure(options))
        .map(learned -> {
          membership = learned;
          client.changed(learned).onSuccess(changed -> stopBecauseOf(changed, closers));
          return null;
        });
  }

  private static void stopBecauseOf(NodeMembership changed, Closers closers) {
    LOG.error(
        "the process with the role store now runs another network, which is {}. This process has"
            + " closed its ports: restart it",
        changed.access());
    closers.close();
  }

  private Store openedStore() {
    return requireNonNull(store);
  }
}
