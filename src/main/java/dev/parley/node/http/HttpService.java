package dev.parley.node.http;

import dev.parley.base.netty.ExclusiveAddress;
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
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// The HTTP server of a node: the API, the pages and monitoring.
public final class HttpService {

  private final Vertx vertx;
  private final HttpOptions options;
  private final MeterRegistry meters;
  private final ApiFactory factory;
  private final MountedApi mounted;
  private final JvmGcMetrics garbageCollections = new JvmGcMetrics();
  private final List<HttpVerticle> verticles = new CopyOnWriteArrayList<>();
  private @Nullable MonitoringVerticle operations;
  private final List<String> deployments = new CopyOnWriteArrayList<>();

  private HttpService(Vertx vertx, HttpOptions options, MeterRegistry meters, ApiFactory factory) {
    this.vertx = vertx;
    this.options = options;
    this.meters = meters;
    this.factory = factory;
    this.mounted = new MountedApi(vertx, factory);
    new JvmMemoryMetrics().bindTo(meters);
    new JvmThreadMetrics().bindTo(meters);
    new ProcessorMetrics().bindTo(meters);
    new UptimeMetrics().bindTo(meters);
    garbageCollections.bindTo(meters);
  }

  /// Starts the server.
  public static Future<HttpService> open(
      Vertx vertx, HttpOptions options, MeterRegistry meters, ApiFactory factory) {
    return new HttpService(vertx, options, meters, factory).open();
  }

  /// A new router with the API, for the server of an application.
  public Router router() {
    return mounted.router();
  }

  /// Returns the number of API verticles; 0 if the node has no server of its own.
  public int instances() {
    return verticles.size();
  }

  /// The port of the API; -1 if the node has no server of its own.
  public int port() {
    return verticles.isEmpty() ? -1 : verticles.getFirst().port();
  }

  /// The port with TLS; -1 if there is none.
  public int httpsPort() {
    return verticles.isEmpty() ? -1 : verticles.getFirst().httpsPort();
  }

  /// The port of the metrics; -1 if they are not served.
  public int operationsPort() {
    return operations == null ? -1 : operations.port();
  }

  /// Stops listening and closes all connections.
  public Future<Void> close() {
    factory.close();
    garbageCollections.close();
    return mounted.close().compose(_ -> Future.join(undeployAll())).mapEmpty();
  }

  @SuppressWarnings("ModifySourceCollectionInStream") // The list is copied on write.
  private List<Future<Void>> undeployAll() {
    return deployments.stream().filter(deployments::remove).map(vertx::undeploy).toList();
  }

  private Future<HttpService> open() {
    return Future.succeededFuture()
        .compose(_ -> listen())
        .compose(
            _ -> Future.join(factory.backgroundVerticles().stream().map(this::deploy).toList()))
        .compose(_ -> openOperations())
        .map(this)
        .recover(failure -> close().transform(_ -> Future.failedFuture(failure)));
  }

  private Future<Void> listen() {
    if (!options.hasPort()) {
      return Future.succeededFuture();
    }
    Future<SocketAddress> plain = addressIf(options.listens(), options.host(), options.port());
    Future<SocketAddress> secure =
        addressIf(options.https().isOn(), options.https().host(), options.https().port());
    DeploymentOptions instances = new DeploymentOptions().setInstances(options.instances());
    return Future.all(plain, secure)
        .compose(
            _ -> vertx.deployVerticle(() -> verticle(plain.result(), secure.result()), instances))
        .onSuccess(deployments::add)
        .mapEmpty();
  }

  private Future<SocketAddress> addressIf(boolean listens, String host, int port) {
    return listens ? ExclusiveAddress.resolve(vertx, host, port) : Future.succeededFuture();
  }

  private HttpVerticle verticle(@Nullable SocketAddress plain, @Nullable SocketAddress secure) {
    HttpVerticle verticle =
        new HttpVerticle(factory, options, meters, verticles.size(), plain, secure);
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
}
