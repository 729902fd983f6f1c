package dev.parley.libp2p;

import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.peers.AddressBook;
import dev.parley.libp2p.transport.RawConnection;
import dev.parley.libp2p.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A node of a libp2p network. Its handlers run on its loop, and its methods are for that thread;
/// other threads use `host.loop().execute(…)`.
public interface Host {

  PeerId peerId();

  PrivateKey key();

  Loop loop();

  /// The addresses at which others can reach this host, without `/p2p/…`.
  List<Multiaddr> addresses();

  AddressBook addressBook();

  /// Connects to a peer at one of the addresses that the address book knows.
  Future<Connection> connect(PeerId peer);

  /// Connects to an address. If it ends in `/p2p/…`, only that peer is accepted.
  Future<Connection> connect(Multiaddr address);

  /// Returns the connection on which new streams to a peer are opened.
  @Nullable Connection connection(PeerId peer);

  /// All connections. A peer may have two for a few seconds.
  Collection<Connection> connections();

  /// Opens a stream to a peer, connecting first where needed.
  Future<Stream> open(PeerId peer, String... protocols);

  /// The round trip to a peer in milliseconds, connecting first where needed.
  Future<Long> ping(PeerId peer);

  void handle(String protocol, StreamLimits limits, Handler<Stream> handler);

  void unhandle(String protocol);

  /// The protocols with a handler, in the order in which they were added.
  List<String> protocols();

  void addListener(PeerListener listener);

  void removeListener(PeerListener listener);

  /// Exempts a peer's connections from trimming, until all its tags are removed.
  void protect(PeerId peer, String tag);

  void unprotect(PeerId peer, String tag);

  void disconnect(PeerId peer, String reason);

  /// Closes the connections to a peer and refuses new ones for a while.
  void ban(PeerId peer, long durationMillis, String reason);

  /// Replaces the allow and deny lists, and closes the connections that they exclude.
  void rules(ConnectionRules rules);

  /// Sets the admission policy, under which each new connection starts as a [Guest]. Call it before
  /// the host listens.
  void admissionPolicy(AdmissionPolicy admissionPolicy);

  /// Adds an external listener, whose connections are subject to the usual limits. The host
  /// announces its addresses, and closes it.
  ///
  /// @param open creates the listener, given the handler for its connections
  <T extends Transport.Listener> T listen(Function<Consumer<RawConnection>, T> open);

  HostStats stats();

  /// Closes all connections and stops listening.
  Future<Void> close();
}
