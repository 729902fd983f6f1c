package dev.parley.libp2p.host;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.DialOptions;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.host.Upgrader.Upgraded;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.AddressBook;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Dials peers: one dial for each peer at a time, a limited number in parallel, with backoff.
final class Dialer implements Dial.Attempts {

  /// How many addresses of a peer are tried.
  private static final int MAX_ADDRESSES = 8;

  /// A dial and the promise of its callers; `peer` is null if any peer is accepted.
  private record Wanted(@Nullable PeerId peer, Dial dial, Promise<Connection> connected) {}

  private final Transport transport;
  private final ConnectionGater gater;
  private final Upgrader upgrader;
  private final Connections connections;
  private final Guests guests;
  private final HostContext context;
  private final AddressBook book;
  private final DialOptions options;
  private final Loop loop;
  private final FailedDials failures;
  private final Map<Object, Wanted> running = new LinkedHashMap<>();

  /// The queued dials to explicitly requested addresses, which have priority.
  private final Map<Object, Wanted> named = new LinkedHashMap<>();

  private final Map<Object, Wanted> waiting = new LinkedHashMap<>();
  private boolean closed;

  Dialer(
      Transport transport,
      ConnectionGater gater,
      Upgrader upgrader,
      Connections connections,
      Guests guests,
      HostContext context,
      AddressBook book,
      DialOptions options) {
    this.transport = transport;
    this.gater = gater;
    this.upgrader = upgrader;
    this.connections = connections;
    this.guests = guests;
    this.context = context;
    this.book = book;
    this.options = options;
    this.loop = context.loop();
    this.failures = new FailedDials(loop, options);
  }

  /// Dials a peer at its addresses in the address book.
  Future<Connection> dial(PeerId peer, List<Multiaddr> own) {
    Wanted known = known(peer);
    if (known != null) {
      return known.connected.future();
    }
    long wait = failures.wait(peer);
    if (wait > 0) {
      return refused(Reason.UNREACHABLE, "dials failed; the next is in " + wait + " ms");
    }
    List<Multiaddr> usable =
        book.addresses(peer).stream()
            .filter(address -> transport.reaches(address) && gater.allows(address))
            .filter(address -> !own.contains(address) && failures.mayTry(address))
            .limit(MAX_ADDRESSES)
            .toList();
    if (usable.isEmpty()) {
      return refused(Reason.UNREACHABLE, "no address to dial is known for " + peer);
    }
    return enqueue(waiting, peer, peer, usable);
  }

  /// Dials an explicitly requested address, bypassing the backoff.
  Future<Connection> dial(Multiaddr address) {
    PeerId peer = address.peer();
    Multiaddr bare = address.withoutPeer();
    if (!transport.reaches(bare)) {
      return refused(Reason.UNSUPPORTED, "an address that cannot be dialled: " + address);
    }
    if (!gater.allows(bare)) {
      return refused(Reason.DENIED, "the rules deny the address: " + address);
    }
    Object key = peer == null ? bare : peer;
    Wanted known = known(key);
    if (known != null) {
      known.dial.tryFirst(bare);
      if (waiting.remove(key) != null) {
        named.put(key, known);
      }
      return known.connected.future();
    }
    return enqueue(named, key, peer, List.of(bare));
  }

  private static <T> Future<T> refused(Reason reason, String message) {
    return Future.failedFuture(new Libp2pException(reason, message));
  }

  private @Nullable Wanted known(Object key) {
    Wanted known = running.get(key);
    known = known == null ? named.get(key) : known;
    return known == null ? waiting.get(key) : known;
  }

  private Future<Connection> enqueue(
      Map<Object, Wanted> queue, Object key, @Nullable PeerId peer, List<Multiaddr> usable) {
    if (closed) {
      return refused(Reason.CLOSED, "the host is closed");
    }
    Libp2pException refusal = guests.dialRefusal();
    if (refusal != null) {
      return Future.failedFuture(refusal);
    }
    if (queue.size() >= options.queued()) {
      return refused(Reason.LIMIT, "too many dials are waiting");
    }
    Dial dial = new Dial(peer, usable, this, loop);
    Wanted wanted = new Wanted(peer, dial, Promise.promise());
    queue.put(key, wanted);
    startNext();
    return wanted.connected.future();
  }

  private void startNext() {
    while (!closed && running.size() < options.parallel() && waiting() > 0) {
      var queue = named.isEmpty() ? waiting : named;
      Object key = queue.keySet().iterator().next();
      start(key, requireNonNull(queue.remove(key)));
    }
  }

  private void start(Object key, Wanted wanted) {
    running.put(key, wanted);
    wanted
        .dial
        .start()
        .compose(guests::add)
        .onComplete(
            connection -> succeeded(key, wanted, connection),
            failure -> failed(key, wanted, failure));
  }

  private int waiting() {
    return named.size() + waiting.size();
  }

  private void succeeded(Object key, Wanted wanted, Connection connection) {
    running.remove(key);
    context.counters().dialled++;
    PeerConnection primary = connections.primary(connection.remotePeer());
    wanted.connected.tryComplete(primary == null ? connection : primary);
    startNext();
  }

  private void failed(Object key, Wanted wanted, Throwable failure) {
    running.remove(key);
    context.counters().dialsFailed++;
    PeerConnection otherWay = wanted.peer == null ? null : connections.primary(wanted.peer);
    if (otherWay != null) {
      wanted.connected.tryComplete(otherWay);
    } else {
      if (wanted.peer != null && !closed) {
        failures.failed(wanted.peer);
      }
      wanted.connected.tryFail(failure);
    }
    startNext();
  }

  /// Ends the pending dials to a peer that has connected inbound meanwhile.
  void connected(PeerConnection connection) {
    PeerId peer = connection.remotePeer();
    failures.succeeded(peer);
    Wanted wanted = waiting.remove(peer);
    wanted = wanted == null ? named.remove(peer) : wanted;
    if (wanted != null) {
      wanted.connected.tryComplete(connection);
    }
  }

  int size() {
    return running.size() + waiting();
  }

  @Override
  public Future<RawConnection> link(Multiaddr address, long timeoutMillis) {
    return transport.dial(address, timeoutMillis);
  }

  @Override
  public Future<Upgraded> upgrade(
      RawConnection link, @Nullable PeerId expected, long timeoutMillis) {
    Multiaddr remote = link.remoteAddress();
    if (!gater.allows(remote)) {
      link.close(null);
      return refused(Reason.DENIED, "the rules deny the address: " + remote);
    }
    gater.hold(remote);
    CountedLink counted = new CountedLink(link, context.counters());
    return upgrader
        .upgrade(counted, true, expected, timeoutMillis)
        .onFailure(_ -> gater.leave(remote));
  }

  @Override
  public void reached(Multiaddr address, Upgraded upgraded) {
    failures.succeeded(address);
    book.reached(upgraded.remoteKey().peerId(), address);
  }

  @Override
  public void abandoned(Upgraded upgraded) {
    gater.leave(upgraded.link().remoteAddress());
    upgraded.session().close(null);
  }

  @Override
  public void failed(@Nullable PeerId peer, Multiaddr address, Throwable failure) {
    failures.failed(address);
    if (peer != null) {
      book.failed(peer, address);
    }
  }

  void sweep() {
    failures.sweep();
  }

  void close() {
    closed = true;
    Libp2pException cause = new Libp2pException(Reason.CLOSED, "the host is closed");
    List.copyOf(running.values()).forEach(wanted -> wanted.dial.fail(cause));
    List<Wanted> never = new ArrayList<>(named.values());
    never.addAll(waiting.values());
    named.clear();
    waiting.clear();
    never.forEach(wanted -> wanted.connected.tryFail(cause));
  }
}
