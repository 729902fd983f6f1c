package dev.parley.node;

import dev.parley.bus.Addresses;
import dev.parley.bus.ExtensionWarnings;
import dev.parley.node.Extension.Listener;
import dev.parley.node.Extension.Servers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Starts and stops the servers of a node's extensions, and answers queries for their warnings. */
final class RunningExtensions {

  private final List<Servers> all;
  private MessageConsumer<Void> queries;

  RunningExtensions(List<Servers> all) {
    this.all = all;
  }

  /** Starts one after the other. {@link #close} must be called also after a failure. */
  Future<Void> open(Vertx vertx, Addresses addresses) {
    Future<Void> opened = Future.succeededFuture();
    for (Servers servers : all) {
      opened = opened.compose(previous -> servers.open());
    }
    return opened.compose(last -> answerQueries(vertx, addresses));
  }

  private Future<Void> answerQueries(Vertx vertx, Addresses addresses) {
    queries =
        vertx.eventBus().localConsumer(addresses.extensions(), query -> query.reply(warnings()));
    return queries.completion();
  }

  private ExtensionWarnings warnings() {
    return new ExtensionWarnings(
        all.stream().flatMap(servers -> servers.warnings().stream()).toList());
  }

  Map<String, Listener> listeners() {
    Map<String, Listener> listeners = new LinkedHashMap<>();
    all.forEach(servers -> listeners.putAll(servers.listeners()));
    return Collections.unmodifiableMap(listeners);
  }

  Map<String, Integer> ports() {
    Map<String, Integer> ports = new TreeMap<>();
    listeners().forEach((role, listener) -> ports.put(role, listener.port()));
    return ports;
  }

  Future<Void> close() {
    Future<Void> closed = queries == null ? Future.succeededFuture() : queries.unregister();
    for (Servers servers : all) {
      closed = closed.eventually(servers::close);
    }
    return closed;
  }
}
