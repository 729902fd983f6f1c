package dev.parley.node.cluster;

import dev.parley.base.LateInit;
import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import io.vertx.ext.cluster.infinispan.InfinispanClusterManager;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.infinispan.AdvancedCache;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.manager.DefaultCacheManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Infinispan cluster manager of Vert.x, extended to survive a network partition. When
/// partitions merge, Infinispan keeps only one side's event-bus subscriptions, so every member
/// registers its own again after each topology change.
final class RejoiningClusterManager extends InfinispanClusterManager {

  private static final String ROUTES = "__vertx.subs";

  /// The caches that the manager expects.
  static final List<String> CACHES = List.of(ROUTES, "__vertx.nodeInfo", "__vertx.haInfo");

  private static final long CHECK_EVERY_MS = 1_000;

  private static final int LAST_REPETITION = 32;
  private static final Logger LOG = LoggerFactory.getLogger(RejoiningClusterManager.class);

  private record Row(String address, RegistrationInfo listener) {}

  private final DefaultCacheManager caches;
  private final Set<Row> own = ConcurrentHashMap.newKeySet();
  @LateInit private Vertx vertx;
  private long timer = -1;
  private long checksSinceChange;
  private List<String> knownMembers = List.of();

  /// The Infinispan topology in which this member last registered its subscriptions.
  private volatile int writtenIn = -1;

  RejoiningClusterManager(DefaultCacheManager caches) {
    super(caches);
    this.caches = caches;
  }

  @Override
  public void init(Vertx vertx) {
    super.init(vertx);
    this.vertx = vertx;
  }

  @Override
  public void join(Completable<Void> promise) {
    super.join((joined, failure) -> {
      if (failure == null) {
        timer = vertx.setPeriodic(CHECK_EVERY_MS, _ -> check());
      }
      promise.complete(joined, failure);
    });
  }

  /// Registers the subscriptions again if the topology id has changed, as it does in each step of a
  /// join, leave or merge. That can race with the merge and with the other members' writes, so it
  /// is repeated after 1, 2, 4 and more checks.
  private void check() {
    if (!isActive() || getNodeInfo() == null) {
      return;
    }
    List<String> members = getNodes();
    if (!members.equals(knownMembers)) {
      logChange(members);
      knownMembers = members;
      writtenIn = -1;
    }
    int topology = routes().getDistributionManager().getCacheTopology().getTopologyId();
    checksSinceChange = topology == writtenIn ? checksSinceChange + 1 : 0;
    if (checksSinceChange <= LAST_REPETITION && Long.bitCount(checksSinceChange) <= 1) {
      writtenIn = topology;
      setNodeInfo(getNodeInfo(), this::retryIfFailed);
      own.forEach(this::writeAgain);
      refreshCachedRoutes();
    }
  }

  /// The replicated map from an address to its subscriptions.
  AdvancedCache<String, Object> routes() {
    return caches.<String, Object>getCache(ROUTES).getAdvancedCache();
  }

  /// Writes each entry back unchanged, so that every member gets an event and refreshes its cached
  /// route. Neither a state transfer nor a repeated subscription causes one.
  private void refreshCachedRoutes() {
    AdvancedCache<String, Object> routes = routes();
    LocalizedCacheTopology topology = routes.getDistributionManager().getCacheTopology();
    for (Map.Entry<String, Object> entry : routes.getDataContainer()) {
      if (topology.getDistribution(entry.getKey()).isPrimary()) {
        // The compare-and-set preserves a concurrent subscription.
        Object subscriptions = entry.getValue();
        routes
            .replaceAsync(entry.getKey(), subscriptions, subscriptions)
            .whenComplete(this::retryIfFailed);
      }
    }
  }

  private void logChange(List<String> members) {
    List<String> lost = knownMembers.stream().filter(known -> !members.contains(known)).toList();
    if (lost.isEmpty()) {
      LOG.info("members of the cluster: {}", String.join(", ", members));
    } else {
      LOG.warn(
          "lost {}; members of the cluster: {}",
          String.join(", ", lost),
          String.join(", ", members));
    }
  }

  private void writeAgain(Row row) {
    super.addRegistration(
        row.address(),
        row.listener(),
        (written, failure) -> {
          retryIfFailed(written, failure);
          if (!own.contains(row)) {
            super.removeRegistration(row.address(), row.listener(), (_, _) -> {});
          }
        });
  }

  private void retryIfFailed(@Nullable Object result, @Nullable Throwable failure) {
    if (failure != null) {
      writtenIn = -1;
    }
  }

  @Override
  public void addRegistration(String address, RegistrationInfo listener, Completable<Void> done) {
    if (!listener.localOnly()) {
      own.add(new Row(address, listener));
    }
    super.addRegistration(address, listener, done);
  }

  @Override
  public void removeRegistration(
      String address, RegistrationInfo listener, Completable<Void> done) {
    own.remove(new Row(address, listener));
    super.removeRegistration(address, listener, done);
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
    super.getRegistrations(
        address, (all, failure) -> promise.complete(all == null ? null : ofMembers(all), failure));
  }

  @Override
  public synchronized void registrationListener(RegistrationListener router) {
    super.registrationListener(
        new RegistrationListener() {
          @Override
          public boolean wantsUpdatesFor(String address) {
            // The manager delays updates, so one may be due after the caches have stopped.
            return isActive() && router.wantsUpdatesFor(address);
          }

          @Override
          public void registrationsUpdated(RegistrationUpdateEvent event) {
            router.registrationsUpdated(
                new RegistrationUpdateEvent(event.address(), ofMembers(event.registrations())));
          }

          @Override
          public void registrationsLost() {
            router.registrationsLost();
          }
        });
  }

  /// Filters out the subscriptions of dead members, which can survive a network partition.
  private List<RegistrationInfo> ofMembers(List<RegistrationInfo> listeners) {
    if (listeners.isEmpty()) {
      return listeners;
    }
    List<String> members = getNodes();
    return listeners.stream().filter(listener -> members.contains(listener.nodeId())).toList();
  }

  /// Overridden because the inherited method uses an API that Infinispan 15 no longer has.
  @Override
  public List<String> getNodes() {
    return caches.getMembers().stream().map(Object::toString).toList();
  }

  @Override
  public void leave(Completable<Void> promise) {
    vertx.cancelTimer(timer);
    super.leave((left, failure) ->
        new Thread(
                () -> {
                  try {
                    caches.stop();
                  } finally {
                    promise.complete(left, failure);
                  }
                },
                "parley-leave-cluster")
            .start());
  }
}
