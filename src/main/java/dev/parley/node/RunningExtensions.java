package dev.parley.node;

import dev.parley.bus.Warning;
import dev.parley.node.Extension.Listener;
import dev.parley.node.Extension.Servers;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Starts and stops the servers of a node's extensions. */
final class RunningExtensions {

  private final List<Servers> all;

  RunningExtensions(List<Servers> all) {
    this.all = all;
  }

  /** Starts one after the other. {@link #close} must be called also after a failure. */
  Future<Void> open() {
    Future<Void> opened = Future.succeededFuture();
    for (Servers servers : all) {
      opened = opened.compose(previous -> servers.open());
    }
    return opened;
  }

  List<Warning> warnings() {
    return all.stream().flatMap(servers -> servers.warnings().stream()).toList();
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
    Future<Void> closed = Future.succeededFuture();
    for (Servers servers : all) {
      closed = closed.eventually(servers::close);
    }
    return closed;
  }
}
