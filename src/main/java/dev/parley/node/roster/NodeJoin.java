package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.http.NodeInfo;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.NetworkNode;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.CannotStartException;
import dev.parley.node.roster.NetworkFile.Stage;
import dev.parley.protocol.Access;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Joins a private network by a link for nodes, over HTTP.
final class NodeJoin {

  private static final Logger LOG = LoggerFactory.getLogger(NodeJoin.class);

  private static final int NODES_KEPT = 16;
  private static final int ADDRESSES_KEPT = 4;

  private static final String FOR_PEOPLE =
      "This link is for a person, not for a node. An admin makes one for a node with `parley"
          + " network invite --for-node`.";

  private final LocalNode node;
  private final SigningKey key;
  private final JoinLink link;

  NodeJoin(LocalNode node, SigningKey key, JoinLink link) {
    this.node = node;
    this.key = key;
    this.link = link;
  }

  /// Joins the network, and returns the updated network file. Idempotent: a node that has joined
  /// sends nothing.
  Future<NetworkFile> run(NetworkFile saved) {
    if (link.form() != JoinLink.Form.NETWORK) {
      throw cannotJoin(FOR_PEOPLE, null);
    }
    boolean hasAsked = saved.membership().isPrivate();
    if (hasAsked && !link.leadsTo(requireNonNull(saved.membership().network()))) {
      throw cannotJoin(
          node.data() + " belongs to another private network. Use a new data directory.", null);
    }
    if (hasAsked && saved.stage() != Stage.JOINING) {
      return Future.succeededFuture(saved);
    }
    ParleyClientImpl client =
        ParleyClientImpl.create(
            node.vertx(), ClientOptions.of(link.node(), key).withClock(node.clock()));
    return join(client, saved)
        .eventually(client::close)
        .recover(failure -> hasAsked ? goOn(saved, failure) : explain(failure));
  }

  /// Sends the join request. The network id is saved first, since after a crash a used-up link
  /// could not provide it again.
  private Future<NetworkFile> join(ParleyClientImpl client, NetworkFile before) {
    LinkClient links = LinkClient.of(client);
    return links
        .look(link)
        .compose(preview -> client.node().map(host -> asking(preview, host)))
        .compose(this::save)
        .compose(asking ->
            links
                .joinAsNode(link)
                .recover(failure -> undoIfRefused(failure, before))
                .compose(_ -> save(asking.done())))
        .onSuccess(_ -> LOG.info("joined the private network at {}", link.node()));
  }

  private NetworkFile asking(LinkPreview preview, NodeInfo host) {
    if (!preview.forNodes()) {
      throw cannotJoin(FOR_PEOPLE, null);
    }
    List<Multiaddr> introducers = new ArrayList<>(addresses(host.peerId(), waysTo(host)));
    preview.nodes().stream()
        .filter(other -> other.peerId() != null && !other.peerId().equals(node.id()))
        .filter(other -> !requireNonNull(other.peerId()).equals(host.peerId()))
        .limit(NODES_KEPT)
        .forEach(
            other -> introducers.addAll(addresses(requireNonNull(other.peerId()), waysTo(other))));
    return NetworkFile.of(
        new NodeMembership(Access.PRIVATE, requireNonNull(preview.network()).chat(), introducers),
        Stage.JOINING);
  }

  /// Returns the addresses at which to dial the inviting node: first the link's URL, which has just
  /// worked. The link's host is also tried with the TCP port, since a node behind NAT may not know
  /// its public address.
  private Stream<Multiaddr> waysTo(NodeInfo host) {
    List<Multiaddr> announced = usable(host.addresses().stream()).toList();
    Stream<Multiaddr> byPort =
        announced.stream()
            .filter(Multiaddr::isTcp)
            .limit(1)
            .map(address -> Multiaddr.tcp(link.node().getHost(), address.port()));
    return Stream.concat(
        Stream.concat(Stream.of(Multiaddr.ofUrl(link.node())), byPort), announced.stream());
  }

  private Stream<Multiaddr> waysTo(NetworkNode other) {
    Stream<String> url = Stream.ofNullable(other.url()).map(URI::toString);
    return usable(Stream.concat(url, other.addresses().stream()));
  }

  /// Parses announced addresses, and drops a remote node's loopback ones, which would lead to this
  /// machine.
  private Stream<Multiaddr> usable(Stream<String> texts) {
    boolean isHere = Reach.isLoopback(Multiaddr.ofUrl(link.node()));
    Reach narrowest = isHere ? Reach.SAME_MACHINE : Reach.SAME_NETWORK;
    return texts.flatMap(NodeJoin::parse).filter(one -> Reach.of(one).isSharedWith(narrowest));
  }

  private static Stream<Multiaddr> parse(String text) {
    try {
      return Stream.of(Multiaddr.parseOrUrl(text).withoutPeer());
    } catch (MalformedException _) {
      return Stream.empty();
    }
  }

  private static List<Multiaddr> addresses(NodeId id, Stream<Multiaddr> ways) {
    PeerId peer = PeerId.parse(id.toString());
    List<Multiaddr> kept =
        ways.distinct().limit(ADDRESSES_KEPT).map(address -> address.withPeer(peer)).toList();
    return kept.isEmpty() ? List.of(Multiaddr.parse("/p2p/" + peer)) : kept;
  }

  private <T> Future<T> undoIfRefused(Throwable failure, NetworkFile before) {
    boolean refused =
        failure instanceof LinkRefusedException
            || failure instanceof ApiException answer && answer.status() < 500;
    Future<?> undone = refused ? save(before) : Future.succeededFuture();
    return undone.compose(_ -> Future.failedFuture(failure));
  }

  private Future<NetworkFile> save(NetworkFile file) {
    return node.vertx()
        .executeBlocking(() -> {
          file.write(node.data());
          return file;
        });
  }

  private Future<NetworkFile> goOn(NetworkFile saved, Throwable failure) {
    LOG.warn(
        "an earlier start asked to join and saw no answer, and asking again failed: {} The node"
            + " starts, since it may be in the network already. If the other nodes refuse it, start"
            + " it with a new link",
        failure.getMessage());
    return Future.succeededFuture(saved);
  }

  private Future<NetworkFile> explain(Throwable failure) {
    return Future.failedFuture(
        failure instanceof CannotStartException
            ? failure
            : cannotJoin(failure.getMessage(), failure));
  }

  private CannotStartException cannotJoin(@Nullable String why, @Nullable Throwable cause) {
    return new CannotStartException(
        CannotStartException.Reason.JOIN_FAILED,
        "cannot join the network at " + link.node() + ": " + why,
        cause);
  }
}
