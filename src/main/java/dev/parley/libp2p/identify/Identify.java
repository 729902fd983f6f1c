package dev.parley.libp2p.identify;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.peers.Reach;
import dev.parley.libp2p.request.FramedStream;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The libp2p identify protocol: exchanges addresses and supported protocols with the peer of each
/// new connection, and pushes changes. The host calls [#opened] and [#closed].
public final class Identify {

  public static final String PROTOCOL = "/ipfs/id/1.0.0";
  public static final String PUSH_PROTOCOL = "/ipfs/id/push/1.0.0";

  private static final Logger LOG = LoggerFactory.getLogger(Identify.class);

  /// Allows one identify stream per connection, of which a simultaneous dial creates two.
  private static final StreamLimits LIMITS = new StreamLimits(2, 2);

  private static final StreamLimits PUSH_LIMITS = new StreamLimits(1, 2);

  /// The number of identify attempts, since the first may fail while the peer is still in its
  /// handshake.
  private static final int MAX_ATTEMPTS = 3;

  /// How often a connected peer's addresses are refreshed within their time to live.
  private static final int RENEWALS = 4;

  /// The timeout of a request.
  private static final long TIMEOUT_MILLIS = 5_000;

  /// How long changes are collected before a push.
  private static final long PUSH_DELAY_MILLIS = 1_000;

  /// How long a peer's addresses outlive its connection.
  private static final long ADDRESS_LIFETIME_MILLIS = 3_600_000;

  private final Host host;
  private final Loop loop;
  private final BiConsumer<Connection, PeerInfo> identified;
  private final LocalPeerInfo own;
  private final IdentifyVerifier verifier;
  private final ObservedAddresses observed;
  private final Map<Connection, IdentifyExchange> exchanges = new LinkedHashMap<>();
  private final Loop.Timer renewal;
  private Loop.@Nullable Timer push;
  private boolean closed;

  /// Registers the protocol handlers; the host must be ready for that.
  ///
  /// @param agentVersion the program and its version
  /// @param identified called after the address book was updated, for the first response and each
  ///   change
  public Identify(Host host, String agentVersion, BiConsumer<Connection, PeerInfo> identified) {
    this.host = host;
    this.loop = host.loop();
    this.identified = identified;
    this.own = new LocalPeerInfo(host, agentVersion);
    this.verifier = new IdentifyVerifier(loop::wallClock);
    this.observed = new ObservedAddresses(loop, peer -> host.connection(peer) != null);
    this.renewal = loop.every(ADDRESS_LIFETIME_MILLIS / RENEWALS, this::renew);
    host.handle(PROTOCOL, LIMITS, this::answer);
    host.handle(PUSH_PROTOCOL, PUSH_LIMITS, this::pushed);
  }

  /// Sends an identify request on a new connection.
  public void opened(Connection connection) {
    ask(exchangeOf(connection));
  }

  public void closed(Connection connection) {
    exchanges.remove(connection);
  }

  /// Schedules a push, since the host's protocols or addresses have changed.
  public void changed() {
    if (push == null && !closed) {
      push = loop.schedule(PUSH_DELAY_MILLIS, this::pushToAll);
    }
  }

  /// The addresses at which peers see this host.
  public ObservedAddresses observed() {
    return observed;
  }

  /// Cancels the timers, and unregisters the protocol handlers.
  public void close() {
    closed = true;
    renewal.cancel();
    if (push != null) {
      push.cancel();
    }
    host.unhandle(PROTOCOL);
    host.unhandle(PUSH_PROTOCOL);
    exchanges.clear();
  }

  private IdentifyExchange exchangeOf(Connection connection) {
    return exchanges.computeIfAbsent(
        connection, opened -> new IdentifyExchange(opened, loop.now()));
  }

  private boolean isOver(IdentifyExchange peer) {
    return closed || peer.connection.isClosed();
  }

  private void ask(IdentifyExchange peer) {
    if (isOver(peer) || peer.answered) {
      return;
    }
    peer.asked++;
    peer.connection
        .open(List.of(PROTOCOL))
        .compose(stream -> IdentifyReader.read(stream, loop, TIMEOUT_MILLIS))
        .map(message -> verifier.answer(peer.connection, message))
        .onComplete(info -> answered(peer, info), failure -> notIdentified(peer, failure));
  }

  private void answered(IdentifyExchange peer, PeerInfo info) {
    peer.answered = true;
    onIdentified(peer, info);
  }

  private void notIdentified(IdentifyExchange peer, Throwable failure) {
    LOG.debug("{} did not answer identify: {}", peer.connection.remotePeer(), failure.toString());
    boolean hopeless = failure instanceof MalformedException || isUnsupported(failure);
    if (!hopeless && peer.asked < MAX_ATTEMPTS && !isOver(peer)) {
      loop.schedule(peer.asked * TIMEOUT_MILLIS, () -> ask(peer));
    }
  }

  private void answer(Stream stream) {
    IdentifyExchange peer = exchangeOf(stream.connection());
    if (!peer.mayTalk(loop.now())) {
      stream.reset();
      return;
    }
    peer.told = own.version();
    send(stream, own.to(stream.connection().remoteAddress()));
  }

  /// Sends the message; resets the stream after a timeout.
  private Future<Void> send(Stream stream, byte[] message) {
    Promise<Void> over = Promise.promise();
    Loop.Timer timeout = loop.schedule(TIMEOUT_MILLIS, stream::reset);
    stream.exceptionHandler(_ -> {});
    stream.closeHandler(cause -> {
      timeout.cancel();
      if (cause == null) {
        over.tryComplete();
      } else {
        over.tryFail(cause);
      }
    });
    stream.handler(_ -> stream.reset());
    new FramedStream(stream, FramedStream.Prefix.VARINT, IdentifyMessage.MAX_FRAME)
        .write(Buffer.buffer(message));
    stream.end();
    return over.future();
  }

  private void pushed(Stream stream) {
    IdentifyExchange peer = exchangeOf(stream.connection());
    if (!peer.mayTalk(loop.now())) {
      stream.reset();
      return;
    }
    IdentifyReader.read(stream, loop, TIMEOUT_MILLIS)
        .map(message -> verifier.push(peer.connection, message, peer.info))
        .onComplete(
            info -> onIdentified(peer, info),
            failure ->
                LOG.debug(
                    "a push of {} is not believed: {}",
                    peer.connection.remotePeer(),
                    failure.toString()));
  }

  private void onIdentified(IdentifyExchange peer, PeerInfo info) {
    if (isOver(peer)) {
      return;
    }
    peer.info = info;
    updateAddressBook(peer);
    observed.observed(peer.connection, info.observedAddress());
    identified.accept(peer.connection, info);
    if (peer.told != 0) {
      pushIfStale(peer);
    }
  }

  private void updateAddressBook(IdentifyExchange peer) {
    PeerInfo info = requireNonNull(peer.info);
    host.addressBook()
        .addFromPeer(
            info.peer(),
            Reach.plausible(info.addresses(), peer.connection.remoteAddress()),
            ADDRESS_LIFETIME_MILLIS);
  }

  private void renew() {
    exchanges.values().removeIf(peer -> peer.connection.isClosed());
    for (IdentifyExchange peer : exchanges.values()) {
      if (peer.info != null) {
        updateAddressBook(peer);
      }
    }
  }

  private void pushToAll() {
    push = null;
    List.copyOf(exchanges.values()).forEach(this::pushIfStale);
  }

  /// Pushes the changes since the last message to a peer, if it supports that.
  private void pushIfStale(IdentifyExchange peer) {
    boolean listens = peer.info != null && peer.info.speaks(PUSH_PROTOCOL);
    int version = own.version();
    if (isOver(peer) || !listens || peer.pushing || push != null || peer.told == version) {
      return;
    }
    peer.pushing = true;
    peer.told = version;
    peer.connection
        .open(List.of(PUSH_PROTOCOL))
        .compose(stream -> send(stream, own.to(peer.connection.remoteAddress())))
        .onComplete(_ -> pushEnded(peer), failure -> pushFailed(peer, failure));
  }

  private void pushEnded(IdentifyExchange peer) {
    peer.pushing = false;
    peer.pushFailures = 0;
    pushIfStale(peer);
  }

  /// Retries a failed identify push with the next one, since some peers accept only one at a time.
  private void pushFailed(IdentifyExchange peer, Throwable failure) {
    LOG.debug("{} took no push: {}", peer.connection.remotePeer(), failure.toString());
    peer.pushing = false;
    if (!isUnsupported(failure) && ++peer.pushFailures < MAX_ATTEMPTS && !isOver(peer)) {
      peer.told = IdentifyExchange.STALE;
      changed();
    }
  }

  private static boolean isUnsupported(Throwable failure) {
    return failure instanceof Libp2pException known && known.reason() == Reason.UNSUPPORTED;
  }
}
