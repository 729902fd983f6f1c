package dev.parley.http;

import dev.parley.http.push.PushMetrics;
import dev.parley.http.push.PushVerticle;
import dev.parley.http.push.WebPush;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The HTTP server of a node: the API, the pages and monitoring. */
public final class HttpService {

  private static final String PORTS = "parley.http.ports";

  private final Vertx vertx;
  private final HttpShared shared;
  private final JvmGcMetrics garbageCollections = new JvmGcMetrics();
  private final List<HttpVerticle> verticles = new CopyOnWriteArrayList<>();
  private int listenOn;
  private OperationsVerticle operations;
  private final List<String> deployments = new CopyOnWriteArrayList<>();

  private HttpService(Vertx vertx, HttpShared shared) {
    this.vertx = vertx;
    this.shared = shared;
    MeterRegistry meters = shared.services().meters();
    new JvmMemoryMetrics().bindTo(meters);
    new JvmThreadMetrics().bindTo(meters);
    new ProcessorMetrics().bindTo(meters);
    new UptimeMetrics().bindTo(meters);
    garbageCollections.bindTo(meters);
  }

  /** Starts the server. */
  public static Future<HttpService> open(Vertx vertx, HttpServices services) {
    return vertx
        .executeBlocking(() -> HttpShared.of(vertx, services))
        .compose(shared -> new HttpService(vertx, shared).open());
  }

  /** The port of the API. */
  public int port() {
    return verticles.get(0).port();
  }

  /** The port of the metrics; -1 if they are not served. */
  public int operationsPort() {
    return operations == null ? -1 : operations.port();
  }

  /** The one-time code that makes a user the operator; null if there already is an operator. */
  public String operatorCode() {
    return shared.operators().code();
  }

  /** Stops listening and closes all connections. */
  public Future<Void> close() {
    shared.logLevel().restore();
    garbageCollections.close();
    release();
    return Future.join(deployments.stream().map(vertx::undeploy).toList()).mapEmpty();
  }

  private Future<HttpService> open() {
    HttpOptions options = shared.services().options();
    if (!reserve()) {
      garbageCollections.close();
      return Future.failedFuture(
          "port " + options.port() + " is taken by another node of this process");
    }
    DeploymentOptions instances = new DeploymentOptions().setInstances(options.instances());
    return vertx
        .deployVerticle(this::verticle, instances)
        .onSuccess(deployments::add)
        .compose(deployed -> vertx.deployVerticle(new HealthVerticle(shared)))
        .onSuccess(deployments::add)
        .compose(deployed -> openPush())
        .compose(deployed -> openOperations())
        .map(this)
        .recover(failure -> close().transform(closed -> Future.failedFuture(failure)));
  }

  private HttpVerticle verticle() {
    HttpVerticle verticle = new HttpVerticle(shared, verticles.size(), listenOn);
    verticles.add(verticle);
    return verticle;
  }

  private Future<Void> openPush() {
    WebPush push = shared.push();
    if (!push.isOn()) {
      return Future.succeededFuture();
    }
    PushMetrics metrics = new PushMetrics(shared.services().meters(), push.subscriptions());
    return vertx
        .deployVerticle(
            new PushVerticle(push, shared.services().addresses(), shared.streams()::has, metrics))
        .onSuccess(deployments::add)
        .mapEmpty();
  }

  private Future<Void> openOperations() {
    if (shared.services().options().operations() == null) {
      return Future.succeededFuture();
    }
    operations = new OperationsVerticle(shared);
    return vertx.deployVerticle(operations).onSuccess(deployments::add).mapEmpty();
  }

  /**
   * Reserves the port for this node. In Vert.x, all servers with the same port share its requests,
   * so two nodes would get each other's. A negative number means a free port that all servers with
   * this number share, so each node needs a number of its own.
   */
  private boolean reserve() {
    int port = shared.services().options().port();
    listenOn = port == 0 ? -1 : port;
    while (ports().putIfAbsent(listenOn, shared.services().node().toString()) != null) {
      if (port != 0) {
        return false;
      }
      listenOn--;
    }
    return true;
  }

  private void release() {
    ports().removeIfPresent(listenOn, shared.services().node().toString());
  }

  private LocalMap<Integer, String> ports() {
    return vertx.sharedData().getLocalMap(PORTS);
  }
}
