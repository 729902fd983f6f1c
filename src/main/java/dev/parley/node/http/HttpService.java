package dev.parley.node.http;

import dev.parley.base.netty.PortUnavailableException;
import dev.parley.base.netty.ReservedPorts;
import dev.parley.protocol.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The HTTP server of a node: the API, the pages and monitoring. */
public final class HttpService {

  private final Vertx vertx;
  private final HttpOptions options;
  private final String nodeId;
  private final MeterRegistry meters;
  private final ApiFactory factory;
  private final MountedApi mounted;
  private final JvmGcMetrics garbageCollections = new JvmGcMetrics();
  private final List<HttpVerticle> verticles = new CopyOnWriteArrayList<>();
  private final List<Integer> reserved = new CopyOnWriteArrayList<>();
  private @Nullable Integer listenOn;
  private @Nullable Integer secureOn;
  private @Nullable MonitoringVerticle operations;
  private final List<String> deployments = new CopyOnWriteArrayList<>();

  private HttpService(
      Vertx vertx, HttpOptions options, NodeId node, MeterRegistry meters, ApiFactory factory) {
    this.vertx = vertx;
    this.options = options;
    this.nodeId = node.toString();
    this.meters = meters;
    this.factory = factory;
    this.mounted = new MountedApi(vertx, factory);
    new JvmMemoryMetrics().bindTo(meters);
    new JvmThreadMetrics().bindTo(meters);
    new ProcessorMetrics().bindTo(meters);
    new UptimeMetrics().bindTo(meters);
    garbageCollections.bindTo(meters);
  }

  /** Starts the server. */
  public static Future<HttpService> open(
      Vertx vertx, HttpOptions options, NodeId node, MeterRegistry meters, ApiFactory factory) {
    return new HttpService(vertx, options, node, meters, factory).open();
  }

  /** A new router with the API, for the server of an application. */
  public Router router() {
    return mounted.router();
  }

  /** Returns the number of API verticles; 0 if the node has no server of its own. */
  public int instances() {
    return verticles.size();
  }

  /** The port of the API; -1 if the node has no server of its own. */
  public int port() {
    return verticles.isEmpty() ? -1 : verticles.get(0).port();
  }

  /** The port with TLS; -1 if there is none. */
  public int httpsPort() {
    return verticles.isEmpty() ? -1 : verticles.get(0).httpsPort();
  }

  /** The port of the metrics; -1 if they are not served. */
  public int operationsPort() {
    return operations == null ? -1 : operations.port();
  }

  /** Stops listening and closes all connections. */
  public Future<Void> close() {
    factory.close();
    garbageCollections.close();
    release();
    return mounted.close().compose(closed -> Future.join(undeployAll())).mapEmpty();
  }

  @SuppressWarnings("ModifySourceCollectionInStream") // The list is copied on write.
  private List<Future<Void>> undeployAll() {
    return deployments.stream().filter(deployments::remove).map(vertx::undeploy).toList();
  }

  private Future<HttpService> open() {
    return Future.succeededFuture()
        .compose(begun -> listen())
        .compose(
            deployed ->
                Future.join(factory.backgroundVerticles().stream().map(this::deploy).toList()))
        .compose(deployed -> openOperations())
        .map(this)
        .recover(failure -> close().transform(closed -> Future.failedFuture(failure)));
  }

  private Future<Void> listen() {
    if (!options.hasPort()) {
      return Future.succeededFuture();
    }
    try {
      listenOn = options.listens() ? reserve(options.host(), options.port()) : null;
      secureOn =
          options.https().isOn() ? reserve(options.https().host(), options.https().port()) : null;
    } catch (PortUnavailableException e) {
      return Future.failedFuture(e);
    }
    DeploymentOptions instances = new DeploymentOptions().setInstances(options.instances());
    return vertx.deployVerticle(this::verticle, instances).onSuccess(deployments::add).mapEmpty();
  }

  private HttpVerticle verticle() {
    HttpVerticle verticle =
        new HttpVerticle(factory, options, meters, verticles.size(), listenOn, secureOn);
    verticles.add(verticle);
    return verticle;
  }

  private Future<Void> deploy(Deployable verticle) {
    return vertx.deployVerticle(verticle).onSuccess(deployments::add).mapEmpty();
  }

  private Future<Void> openOperations() {
    if (options.operations() == null) {
      return Future.succeededFuture();
    }
    operations = new MonitoringVerticle(factory, options);
    return deploy(operations);
  }

  /**
   * Reserves a port for this node. In Vert.x, all servers with the same port share its requests, so
   * two nodes would get each other's. A negative number means a free port that all servers with
   * this number share, so each node needs a number of its own.
   */
  private int reserve(String host, int port) throws PortUnavailableException {
    int number = port == 0 ? -1 : port;
    while (ReservedPorts.of(vertx).putIfAbsent(number, nodeId) != null) {
      if (port != 0) {
        throw PortUnavailableException.reservedInProcess(host, port);
      }
      number--;
    }
    reserved.add(number);
    return number;
  }

  private void release() {
    reserved.forEach(number -> ReservedPorts.of(vertx).removeIfPresent(number, nodeId));
  }
}
