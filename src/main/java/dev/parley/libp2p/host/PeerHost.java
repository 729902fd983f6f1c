package dev.parley.libp2p.host;

import dev.parley.libp2p.AdmissionPolicy;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.HostStats;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.identify.Identify;
import dev.parley.libp2p.identify.Ping;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.peers.AddressBook;
import dev.parley.libp2p.peers.BoundedAddressBook;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Security;
import dev.parley.libp2p.transport.Transport;
import dev.parley.libp2p.yamux.HostBudget;
import dev.parley.libp2p.yamux.YamuxOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A libp2p host over any [Transport].
public final class PeerHost implements Host, Connections.Watcher {

  private static final Logger LOG = LoggerFactory.getLogger(PeerHost.class);

  /// How often idle connections and expired entries are removed.
  private static final long SWEEP_MILLIS = 5_000;

  /// The graceful shutdown timeout, for peers that do not read.
  private static final long GOODBYE_MILLIS = 5_000;

  private final Loop loop;
  private final HostOptions options;
  private final ProtocolHandlers protocols = new ProtocolHandlers();
  private final HostCounters counters = new HostCounters();
  private final AddressBook book;
  private final ConnectionGater gater;
  private final Connections connections;
  private final Guests guests;
  private final InboundConnections inbound;
  private final Dialer dialer;
  private final List<PeerListener> listeners = new ArrayList<>();
  private final Identify identify;
  private final Ping ping;
  private final Loop.Timer sweep;
  private final Promise<Void> closed = Promise.promise();
  private List<Multiaddr> addresses = List.of();
  private boolean closing;

  private PeerHost(Loop loop, Transport transport, Security security, HostOptions options) {
    this.loop = loop;
    this.options = options;
    HostContext surroundings = new HostContext(loop, options.limits(), protocols, counters);
    book = new BoundedAddressBook(loop);
    gater = new ConnectionGater(loop, options.rules(), options.limits(), counters);
    connections = new Connections(peerId(), surroundings, this);
    guests = new Guests(surroundings, connections, gater);
    HostBudget buffers = new HostBudget(options.limits().hostMemory());
    Upgrader upgrader = new Upgrader(loop, security, yamux(), buffers, this::refusal);
    Upgrader accepting = new Upgrader(loop, security, yamux(), buffers, this::inboundRefusal);
    inbound =
        new InboundConnections(transport, gater, accepting, connections, guests, surroundings);
    dialer =
        new Dialer(
            transport,
            gater,
            upgrader,
            connections,
            guests,
            surroundings,
            book,
            options.dialling());
    identify = new Identify(this, options.agentVersion(), this::identified);
    ping = new Ping(this);
    sweep = loop.every(SWEEP_MILLIS, this::sweep);
  }

  /// Builds the yamux options, with twice the host's stream limit, which applies to each direction.
  private YamuxOptions yamux() {
    return YamuxOptions.DEFAULT
        .withMaxStreams(2 * options.limits().streamsPerConnection())
        .withConnectionMemory(ConnectionLimits.CONNECTION_MEMORY);
  }

  /// Starts a host; to be called on its loop. It listens once it is prepared.
  public static Future<PeerHost> start(
      Loop loop,
      Transport transport,
      Security security,
      HostOptions options,
      Function<Host, Future<?>> prepare) {
    PeerHost host = new PeerHost(loop, transport, security, options);
    return Future.<Host>succeededFuture(host)
        .compose(prepare::apply)
        .compose(_ -> host.inbound.listen(options.listen()))
        .compose(
            _ -> {
              host.findAddresses();
              return Future.succeededFuture(host);
            },
            failure -> host.close().transform(_ -> Future.failedFuture(failure)));
  }

  private void findAddresses() {
    List<Multiaddr> found = options.announce().isEmpty() ? ownAddresses() : options.announce();
    if (!found.equals(addresses)) {
      addresses = found;
      identify.changed();
    }
  }

  /// Returns the listen addresses plus the observed public ones, which behind NAT are on no local
  /// interface.
  private List<Multiaddr> ownAddresses() {
    Set<Multiaddr> own = new LinkedHashSet<>(inbound.addresses());
    if (!own.isEmpty()) {
      own.addAll(identify.observed().agreed(inbound.addresses()));
    }
    return List.copyOf(own);
  }

  private @Nullable Libp2pException refusal(PeerId peer) {
    return peer.equals(peerId()) ? Libp2pException.itself(peer) : gater.refusal(peer);
  }

  private @Nullable Libp2pException inboundRefusal(PeerId peer) {
    Libp2pException refusal = refusal(peer);
    if (refusal != null && refusal.reason() == Reason.DENIED) {
      notifyListeners(listener -> listener.refused(peer));
    }
    return refusal;
  }

  private void sweep() {
    connections.sweep();
    gater.sweep();
    dialer.sweep();
    findAddresses();
  }

  @Override
  public PeerId peerId() {
    return options.key().peerId();
  }

  @Override
  public PrivateKey key() {
    return options.key();
  }

  @Override
  public Loop loop() {
    return loop;
  }

  @Override
  public List<Multiaddr> addresses() {
    return addresses;
  }

  @Override
  public AddressBook addressBook() {
    return book;
  }

  @Override
  public Future<Connection> connect(PeerId peer) {
    Future<Connection> known = withoutDialling(peer);
    return known == null ? dialer.dial(peer, addresses) : known;
  }

  @Override
  public Future<Connection> connect(Multiaddr address) {
    PeerId peer = address.peer();
    Future<Connection> known = peer == null ? null : withoutDialling(peer);
    return known == null ? dialer.dial(address) : known;
  }

  /// Returns the existing connection, or a failure if dialling is useless; null if the peer must be
  /// dialled.
  private @Nullable Future<Connection> withoutDialling(PeerId peer) {
    if (closing) {
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "the host is closed"));
    }
    Connection primary = connections.primary(peer);
    if (primary != null) {
      return Future.succeededFuture(primary);
    }
    Libp2pException refusal = refusal(peer);
    return refusal == null ? null : Future.failedFuture(refusal);
  }

  @Override
  public @Nullable Connection connection(PeerId peer) {
    return connections.primary(peer);
  }

  @Override
  public Collection<Connection> connections() {
    return List.copyOf(connections.all());
  }

  @Override
  public Future<Stream> open(PeerId peer, String... protocols) {
    List<String> wanted = List.of(protocols);
    return connect(peer).compose(connection -> connection.open(wanted));
  }

  @Override
  public Future<Long> ping(PeerId peer) {
    return ping.ping(peer);
  }

  @Override
  public void handle(String protocol, StreamLimits limits, Handler<Stream> handler) {
    protocols.add(protocol, limits, handler);
    protocolsChanged();
  }

  @Override
  public void unhandle(String protocol) {
    protocols.remove(protocol);
    protocolsChanged();
  }

  /// Triggers an identify push. The null check is needed because identify and ping register during
  /// construction.
  private void protocolsChanged() {
    if (identify != null && !closing) {
      identify.changed();
    }
  }

  @Override
  public List<String> protocols() {
    return protocols.names();
  }

  @Override
  public void addListener(PeerListener listener) {
    listeners.add(listener);
  }

  @Override
  public void removeListener(PeerListener listener) {
    listeners.remove(listener);
  }

  @Override
  public void protect(PeerId peer, String tag) {
    connections.protect(peer, tag);
  }

  @Override
  public void unprotect(PeerId peer, String tag) {
    connections.unprotect(peer, tag);
  }

  @Override
  public void disconnect(PeerId peer, String reason) {
    guests.close(guest -> guest.remotePeer().equals(peer), reason);
    connections.of(peer).forEach(connection -> connection.close(reason));
  }

  @Override
  public void ban(PeerId peer, long durationMillis, String reason) {
    gater.ban(peer, durationMillis);
    disconnect(peer, reason);
  }

  @Override
  public void rules(ConnectionRules rules) {
    gater.rules(rules);
    guests.close(guest -> !gater.allows(guest), "the rules deny the peer");
    connections().stream()
        .filter(connection -> !gater.allows(connection))
        .forEach(connection -> connection.close("the rules deny the peer"));
  }

  @Override
  public void admissionPolicy(AdmissionPolicy admissionPolicy) {
    guests.admissionPolicy(admissionPolicy);
  }

  @Override
  public <T extends Transport.Listener> T listen(Function<Consumer<RawConnection>, T> open) {
    T listener = inbound.add(open);
    findAddresses();
    return listener;
  }

  @Override
  public HostStats stats() {
    int outbound = 0;
    int streams = 0;
    List<PeerConnection> open = connections.all();
    for (PeerConnection connection : open) {
      outbound += connection.isInitiator() ? 1 : 0;
      streams += connection.streamCount();
    }
    return new HostStats(
        open.size() - outbound,
        outbound,
        connections.peerCount(),
        streams,
        inbound.upgrading(),
        dialer.size(),
        counters.dialled,
        counters.dialsFailed,
        counters.trimmed,
        counters.refused(),
        counters.bytesIn,
        counters.bytesOut);
  }

  @Override
  public void opened(PeerConnection connection, boolean first) {
    dialer.connected(connection);
    if (first) {
      notifyListeners(listener -> listener.connected(connection));
    }
    if (!connection.isClosed()) {
      identify.opened(connection);
    }
  }

  @Override
  public void closed(PeerConnection connection, boolean last, @Nullable Throwable cause) {
    LOG.debug("the connection {} is closed: {}", connection, cause == null ? "orderly" : cause);
    gater.leave(connection.remoteAddress());
    identify.closed(connection);
    if (last) {
      notifyListeners(listener -> listener.disconnected(connection.remotePeer()));
    }
  }

  private void identified(Connection connection, PeerInfo info) {
    if (connection instanceof PeerConnection ours && !ours.isClosed()) {
      ours.identified(info);
      notifyListeners(listener -> listener.identified(connection, info));
    }
  }

  private void notifyListeners(Consumer<PeerListener> news) {
    for (PeerListener listener : List.copyOf(listeners)) {
      try {
        news.accept(listener);
      } catch (RuntimeException e) {
        LOG.warn("a listener to peers failed", e);
      }
    }
  }

  @Override
  public Future<Void> close() {
    if (!closing) {
      closing = true;
      sweep.cancel();
      identify.close();
      ping.close();
      dialer.close();
      guests.close(_ -> true, "the host closes");
      Loop.Timer timeoutTimer = loop.schedule(GOODBYE_MILLIS, closed::tryComplete);
      Future.join(inbound.close(), connections.closeAll("the host closes"))
          .onComplete(_ -> {
            timeoutTimer.cancel();
            closed.tryComplete();
          });
    }
    return closed.future();
  }

  /// Completes when the host is closed, whoever closed it.
  public Future<Void> closed() {
    return closed.future();
  }
}
