package dev.parley.node;

import dev.parley.base.Stable;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.shareddata.LocalMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a node with the verticle's JSON configuration; see [ParleyOptions#fromJson]. The launcher
/// of Vert.x can start it.
///
/// A deployment runs one node, whatever its number of instances: a data directory has only one
/// writer, and the node deploys an HTTP verticle for each core by itself.
@Stable
public final class ParleyVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(ParleyVerticle.class);

  /// The name of a local map whose keys are the deployments that have a node.
  private static final String DEPLOYMENTS = "dev.parley.deployments";

  private volatile @Nullable Parley node;

  /// Creates the verticle; the node starts when it is deployed.
  public ParleyVerticle() {}

  /// Returns the node that this instance has started.
  ///
  /// @throws IllegalStateException before the deployment has succeeded, and if another instance of
  ///   the same deployment has started the node
  public Parley node() {
    if (node == null) {
      throw new IllegalStateException("this instance of the verticle has not started a node");
    }
    return node;
  }

  @Override
  public Future<?> start() {
    if (deployments().putIfAbsent(deploymentID(), true) != null) {
      return Future.succeededFuture();
    }
    return vertx
        .executeBlocking(() -> ParleyOptions.fromJson(config()))
        .compose(options -> Parley.create(vertx, options))
        .onSuccess(this::started)
        .onFailure(_ -> deployments().remove(deploymentID()));
  }

  private void started(Parley started) {
    node = started;
    LOG.info("node {} is ready", started.peerId());
    if (started.httpPort() > 0) {
      LOG.info("clients connect to port {}", started.httpPort());
    }
    if (started.httpsPort() > 0) {
      LOG.info("clients connect to port {} with HTTPS", started.httpsPort());
    }
    started.peerAddresses().forEach(address -> LOG.info("peers connect to {}", address));
    started.certified().onSuccess(_ -> invite(started));
  }

  private static void invite(Parley started) {
    if (started.firstLink() != null) {
      LOG.info("become the network's first admin: open {}", started.firstLink().url());
    }
    if (started.operatorCode() != null) {
      LOG.info(
          "become this node's operator: open its page with #operator at the end, and enter {}",
          started.operatorCode());
    }
  }

  /// Vert.x has stopped the node already, as a child of this verticle.
  @Override
  public Future<?> stop() {
    deployments().remove(deploymentID());
    return Future.succeededFuture();
  }

  private LocalMap<String, Boolean> deployments() {
    return vertx.sharedData().getLocalMap(DEPLOYMENTS);
  }
}
