package dev.parley.node.peers;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.failure.FailureText;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.bus.network.PeerCommand.Refused;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Access;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the peer commands of operators: add, remove, block. Confined to the libp2p event loop.
final class PeerCommands {

  private static final Logger LOG = LoggerFactory.getLogger(PeerCommands.class);

  private static final String ITSELF = "this is the address of this node itself";

  private final Vertx vertx;
  private final Host host;
  private final BootstrapPeers bootstrap;
  private final NodeOptions options;
  private final Path file;
  private OperatorPeers peers;
  private boolean saving;

  PeerCommands(
      Vertx vertx, Host host, BootstrapPeers bootstrap, NodeOptions options, OperatorPeers peers) {
    this.vertx = vertx;
    this.host = host;

    this.bootstrap = bootstrap;
    this.options = options;
    this.file = file(options);
    this.peers = peers;
    peers.bootstrap().stream()
        .filter(address -> !requireNonNull(address.peer()).equals(host.peerId()))
        .forEach(address -> bootstrap.add(address, false));
  }

  static Path file(NodeOptions options) {
    return options.data().resolve("peers.operator");
  }

  /// Merges the connection rules from the settings with the operators' changes.
  static ConnectionRules rules(NodeOptions options, OperatorPeers peers) {
    ConnectionRules rules = options.network().rules();
    return rules.withDeniedPeers(
        Stream.concat(rules.deniedPeers().stream(), peers.blocked().stream()).distinct().toList());
  }

  List<NetworkState.Blocked> blocked() {
    List<PeerId> fixed = options.network().rules().deniedPeers();
    return rules(options, peers).deniedPeers().stream()
        .map(peer -> new NetworkState.Blocked(peer.toString(), fixed.contains(peer)))
        .toList();
  }

  void answer(Message<PeerCommand> message) {
    Future<?> done;
    try {
      done = run(message.body());
    } catch (MalformedException e) {
      done = refused(Refused.INVALID, e.getMessage());
    }
    done.onComplete(
        message::reply,
        failure -> {
          if (failure instanceof ReplyException refused) {
            message.fail(refused.failureCode(), refused.getMessage());
          } else {
            message.fail(Refused.PEER_FAILED.ordinal(), FailureText.of(failure));
          }
        });
  }

  private Future<?> run(PeerCommand command) {
    return switch (command) {
      case PeerCommand.AddBootstrap(String address) ->
          add(NetworkOptions.bootstrapPeer(Multiaddr.parseOrUrl(address)));
      case PeerCommand.RemoveBootstrap(String peer) -> remove(PeerId.parse(peer));
      case PeerCommand.Block(String peer) -> block(PeerId.parse(peer));
      case PeerCommand.Unblock(String peer) -> unblock(PeerId.parse(peer));
    };
  }

  private Future<String> add(Multiaddr address) {
    PeerId peer = address.peer();
    if (host.peerId().equals(peer)) {
      return refused(Refused.INVALID, ITSELF);
    }
    if (peer != null && !rules(options, peers).allows(peer)) {
      return refused(Refused.INVALID, "the peer is blocked: unblock it first");
    }
    if (options.membership().access() == Access.LOCAL && !Reach.isLoopback(address)) {
      return refused(
          Refused.INVALID,
          "this node is local, so it dials no other machine: start it with --join or --open");
    }
    if (Reach.of(address.withoutPeer()) != Reach.ANYWHERE && !isNearby()) {
      return refused(
          Refused.INVALID,
          "the address is inside of the node's own network: name it in p2p.bootstrap of the"
              + " settings");
    }
    if (peers.bootstrap().size() == NetworkOptions.MAX_ADDRESSES) {
      return refused(Refused.BUSY, "there are too many bootstrap peers: remove one first");
    }
    if (peer == null) {
      return host.connect(address)
          .recover(this::notReached)
          .compose(connection -> add(address.withPeer(connection.remotePeer())));
    }
    return save(peers.with(address), peer, () -> bootstrap.add(address, false));
  }

  /// Reports a failed dial without details: a DNS name may resolve to the internal network, where
  /// they would allow a port scan (SSRF).
  private <T> Future<T> notReached(Throwable failure) {
    if (host.peerId().equals(BootstrapPeers.answered(failure))) {
      return refused(Refused.INVALID, ITSELF);
    }
    LOG.info("cannot add a bootstrap peer: {}", FailureText.of(failure));
    return refused(
        Refused.INVALID,
        isNearby() ? FailureText.of(failure) : "no node was reached at this URL; the log says why");
  }

  /// Whether an operator may add addresses of private networks. True if the API serves only this
  /// machine, or if the settings already connect the node to such a network.
  private boolean isNearby() {
    NetworkOptions network = options.network();
    return options.http().isLocal()
        || network.shareLocalAddresses()
        || network.bootstrap().stream()
            .anyMatch(address -> Reach.of(address.withoutPeer()) != Reach.ANYWHERE);
  }

  private Future<String> remove(PeerId peer) {
    if (bootstrap.isFixed(peer)) {
      return refused(Refused.IN_SETTINGS, "the peer is named in p2p.bootstrap of the settings");
    }
    return save(peers.without(peer), peer, () -> bootstrap.remove(peer));
  }

  private Future<String> block(PeerId peer) {
    if (peer.equals(host.peerId())) {
      return refused(Refused.INVALID, "this is this node itself");
    }
    if (peers.blocked().size() == OperatorPeers.MAX_BLOCKED) {
      return refused(Refused.BUSY, "too many peers are blocked: name them in p2p.deny_peers");
    }
    return save(peers.withBlocked(peer), peer, () -> host.rules(rules(options, peers)));
  }

  private Future<String> unblock(PeerId peer) {
    if (options.network().rules().deniedPeers().contains(peer)) {
      return refused(Refused.IN_SETTINGS, "the peer is named in p2p.deny_peers of the settings");
    }
    return save(peers.withoutBlocked(peer), peer, () -> host.rules(rules(options, peers)));
  }

  /// Saves a change before applying it, so that a confirmed change survives a restart.
  private Future<String> save(OperatorPeers next, PeerId peer, Runnable apply) {
    if (next.equals(peers)) {
      return Future.succeededFuture(peer.toString());
    }
    if (saving) {
      return refused(Refused.BUSY, "another change is being saved: try again");
    }
    saving = true;
    return vertx
        .executeBlocking(() -> {
          next.save(file);
          return peer.toString();
        })
        .onComplete(_ -> saving = false)
        .onSuccess(_ -> {
          peers = next;
          apply.run();
        })
        .recover(failure ->
            refused(Refused.UNAVAILABLE, "cannot write " + file + ": " + FailureText.of(failure)));
  }

  private static <T> Future<T> refused(Refused why, String detail) {
    return Future.failedFuture(
        new ReplyException(ReplyFailure.RECIPIENT_FAILURE, why.ordinal(), detail));
  }
}
