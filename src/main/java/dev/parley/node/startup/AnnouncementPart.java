package dev.parley.node.startup;

import dev.parley.node.config.Exposure;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last startup step, once all ports listen. It logs the access mode, and publishes the node's
/// URL in the list of nodes and the first admin's invite link. After a domain change, the list
/// keeps the old URL until the new one works.
record AnnouncementPart(
    Vertx vertx, NodeOptions options, StorePart store, P2pPart p2p, HttpPart http)
    implements NodePart {

  private static final Logger LOG = LoggerFactory.getLogger(AnnouncementPart.class);

  @Override
  public Future<?> start(Closers closers) {
    if (!options.roles().isEmpty()) {
      AccessNotice.of(store.membership()).writeTo(LOG);
    }
    return announceUrl().onSuccess(_ -> http.becomeReady());
  }

  private Future<Void> announceUrl() {
    if (!store.membership().isPrivate()) {
      p2p.announce(null);
      return Future.succeededFuture();
    }
    boolean isKnown = http.port() > 0 || http.httpsPort() > 0 || options.membership().url() != null;
    int port = options.roles().contains(NodeRole.HTTP) ? http.port() : options.http().port();
    return vertx
        .executeBlocking(() -> Exposure.url(options, port, http.httpsPort()))
        .onSuccess(found -> http.urlWorks().onSuccess(_ -> p2p.announce(isKnown ? found : null)))
        .compose(store::setPublicUrl);
  }
}
