package dev.parley.libp2p.host;

import dev.parley.libp2p.HostStats.Refusal;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import dev.parley.libp2p.transport.Transport.Listener;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Listens for inbound connections, and upgrades them.
final class InboundConnections {

  private static final Logger LOG = LoggerFactory.getLogger(InboundConnections.class);

  /// The timeout of an inbound handshake, as in js-libp2p.
  private static final long UPGRADE_MILLIS = 10_000;

  /// The handshake timeout while other connections wait. Jitter is added, so that an attacker
  /// cannot predict when slots become free.
  private static final int HURRIED_MILLIS = 1_000;

  private final Transport transport;
  private final ConnectionGater gater;
  private final Upgrader upgrader;
  private final Connections connections;
  private final Guests guests;
  private final HostContext context;
  private final List<Listener> listeners = new ArrayList<>();

  /// The connections in their handshake, each with the end of its guaranteed time.
  private final Map<RawConnection, Long> upgrading = new LinkedHashMap<>();

  private Loop.@Nullable Timer hurry;
  private boolean closed;

  InboundConnections(
      Transport transport,
      ConnectionGater gater,
      Upgrader upgrader,
      Connections connections,
      Guests guests,
      HostContext context) {
    this.transport = transport;
    this.gater = gater;
    this.upgrader = upgrader;
    this.connections = connections;
    this.guests = guests;
    this.context = context;
  }

  /// Listens on all addresses, or on none if one fails.
  Future<Void> listen(List<Multiaddr> addresses) {
    List<Future<Listener>> starting = new ArrayList<>();
    for (Multiaddr address : addresses) {
      starting.add(transport.listen(address, this::accept).onSuccess(listeners::add));
    }
    Promise<Void> promise = Promise.promise();
    Future.join(starting)
        .onComplete(
            _ -> promise.complete(), failure -> close().onComplete(_ -> promise.fail(failure)));
    return promise.future();
  }

  <T extends Listener> T add(Function<Consumer<RawConnection>, T> open) {
    T listener = open.apply(this::accept);
    listeners.add(listener);
    return listener;
  }

  /// The addresses that others can dial.
  List<Multiaddr> addresses() {
    Set<Multiaddr> addresses = new LinkedHashSet<>();
    listeners.forEach(listener -> addresses.addAll(listener.reachable()));
    return List.copyOf(addresses);
  }

  int upgrading() {
    return upgrading.size();
  }

  private void accept(RawConnection accepted) {
    Multiaddr remote = accepted.remoteAddress();
    if (closed) {
      accepted.close(null);
      return;
    }
    Refusal refusal = gater.enter(remote, connections.count() + upgrading.size());
    if (refusal != null) {
      LOG.debug("refusing {}: {}", remote, refusal);
      accepted.close(new Libp2pException(Reason.DENIED, "not let in: " + refusal));
      return;
    }
    if (isFull() && !dropSlowest()) {
      gater.leave(remote);
      context.counters().refused(Refusal.PENDING);
      accepted.close(new Libp2pException(Reason.LIMIT, "too many handshakes at once"));
      return;
    }
    CountedLink link = new CountedLink(accepted, context.counters());
    Loop loop = context.loop();
    upgrading.put(link, loop.now() + HURRIED_MILLIS / 2 + loop.random().nextInt(HURRIED_MILLIS));
    pauseIfFull();
    upgrader
        .upgrade(link, false, null, UPGRADE_MILLIS)
        .onComplete(
            upgraded -> {
              done(link);
              if (closed) {
                upgraded.session().close(null);
                gater.leave(remote);
              } else {
                guests.add(upgraded);
              }
            },
            failure -> {
              LOG.debug("the handshake with {} failed: {}", remote, failure.toString());
              context.counters().refused(reason(failure));
              gater.leave(remote);
              done(link);
            });
  }

  private static Refusal reason(Throwable failure) {
    return failure instanceof Libp2pException known && known.reason() == Reason.IDENTITY
        ? Refusal.UNEXPECTED
        : Refusal.HANDSHAKE;
  }

  private void done(RawConnection link) {
    upgrading.remove(link);
    if (hurry != null && !isFull()) {
      hurry.cancel();
      hurry = null;
      listeners.forEach(Listener::resume);
    }
  }

  private boolean isFull() {
    return upgrading.size() >= context.limits().pendingInbound();
  }

  /// Pauses accepting while all handshake slots are in use. New connections wait in the kernel's
  /// backlog.
  private void pauseIfFull() {
    if (hurry == null && isFull()) {
      listeners.forEach(Listener::pause);
      scheduleEviction();
    }
  }

  private void scheduleEviction() {
    Loop loop = context.loop();
    hurry = loop.schedule(slowest().getValue() - loop.now(), this::evictSlowest);
  }

  private void evictSlowest() {
    if (!dropSlowest()) {
      scheduleEviction();
    }
  }

  private Map.Entry<RawConnection, Long> slowest() {
    return Collections.min(upgrading.entrySet(), Map.Entry.comparingByValue());
  }

  /// Aborts the oldest handshake if its guaranteed time is over.
  private boolean dropSlowest() {
    Map.Entry<RawConnection, Long> slowest = slowest();
    if (slowest.getValue() > context.loop().now()) {
      return false;
    }
    RawConnection link = slowest.getKey();
    done(link);
    link.close(
        new Libp2pException(
            Reason.TIMEOUT, "the handshake took too long while others were waiting"));
    return true;
  }

  Future<Void> close() {
    closed = true;
    if (hurry != null) {
      hurry.cancel();
    }
    List<Future<Void>> closing = new ArrayList<>();
    listeners.forEach(listener -> closing.add(listener.close()));
    listeners.clear();
    Libp2pException cause = new Libp2pException(Reason.CLOSED, "the host is closed");
    List.copyOf(upgrading.keySet()).forEach(link -> link.close(cause));
    return Future.join(closing).mapEmpty();
  }
}
