package dev.parley.node.startup;

import dev.parley.base.async.AsyncLoop;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.Extension;
import dev.parley.node.config.Extension.Listener;
import dev.parley.node.config.Extension.Servers;
import dev.parley.node.config.NodeOptions;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Runs the servers of a node's extensions.
public final class ExtensionsPart implements NodePart {

  private final Vertx vertx;
  private final NodeOptions options;
  private final KeyPart key;
  private final MeterRegistry meters;
  private final List<Servers> all = new ArrayList<>();

  ExtensionsPart(Vertx vertx, NodeOptions options, KeyPart key, MeterRegistry meters) {
    this.vertx = vertx;
    this.options = options;
    this.key = key;
    this.meters = meters;
  }

  @Override
  public Future<?> start(Closers closers) {
    return AsyncLoop.forEach(options.extensions(), extension -> open(extension, closers));
  }

  private Future<Void> open(Extension extension, Closers closers) {
    Servers servers = extension.create(vertx, options, key.privateKey(), meters);
    all.add(servers);
    closers.add(servers::close);
    return servers.open();
  }

  List<Warning> warnings() {
    return all.stream().flatMap(servers -> servers.warnings().stream()).toList();
  }

  public Map<String, Listener> listeners() {
    Map<String, Listener> listeners = new LinkedHashMap<>();
    all.forEach(servers -> listeners.putAll(servers.listeners()));
    return Collections.unmodifiableMap(listeners);
  }

  Map<String, Integer> ports() {
    Map<String, Integer> ports = new TreeMap<>();
    listeners().forEach((role, listener) -> ports.put(role, listener.port()));
    return ports;
  }
}
