package dev.parley.cli.node;

import dev.parley.base.MalformedException;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Failure;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.http.NodeInfo;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.peers.Reach;
import dev.parley.node.Parley;
import dev.parley.node.sync.Comparison;
import dev.parley.node.sync.Comparison.Difference;
import dev.parley.node.sync.Comparison.Result;
import dev.parley.node.sync.Comparison.Side;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.URI;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the records of two running nodes, as a peer that stores nothing. */
final class NodeComparison {

  /** The maximum number of addresses to try, the same limit as for one dial. */
  private static final int MAX_ADDRESSES = 8;

  private static final long LIFETIME_MILLIS = 60_000;

  private final URI node;
  private final URI against;

  NodeComparison(URI node, URI against) {
    this.node = node;
    this.against = against;
  }

  /** Runs the comparison, and returns whether the two nodes are in sync. */
  boolean run(ComparisonFormat format) {
    try (BlockingClient link = BlockingClient.anonymous(node)) {
      ParleyClientImpl second =
          ParleyClientImpl.create(link.vertx(), ClientOptions.of(against, SigningKey.random()));
      NodeInfo one = link.await(link.client().node());
      NodeInfo other = link.await(second.node().onComplete(done -> second.close()));
      if (one.peerId().equals(other.peerId())) {
        throw new Failure(node + " and " + against + " are the same node, " + one.peerId());
      }
      HostOptions stranger =
          HostOptions.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()))
              .withAgentVersion("parley-verify/" + Parley.version());
      Host host = link.await(Libp2p.host(link.vertx(), stranger));
      link.await(meet(host, node, one));
      link.await(meet(host, against, other));
      Result result = link.await(compare(link, host, one, other, format));
      format.print(result);
      return result.equal();
    }
  }

  private Future<Result> compare(
      BlockingClient link, Host host, NodeInfo one, NodeInfo other, ComparisonFormat format) {
    return on(
        host,
        () ->
            Comparison.between(
                host,
                new Side(node.toString(), peer(one)),
                new Side(against.toString(), peer(other)),
                found -> link.vertx().executeBlocking(() -> print(format, found))));
  }

  /** Prints differences. It must not run on the event loop, since the output may block. */
  private static @Nullable Void print(ComparisonFormat format, List<Difference> found) {
    found.forEach(format::print);
    return null;
  }

  private static Future<Void> meet(Host host, URI url, NodeInfo node) {
    List<Multiaddr> addresses = addresses(url, node);
    return on(
        host,
        () -> {
          host.addressBook().add(peer(node), addresses, LIFETIME_MILLIS);
          return host.connect(peer(node))
              .<Void>mapEmpty()
              .recover(failure -> Future.failedFuture(unreachable(url, addresses, failure)));
        });
  }

  private static Failure unreachable(URI url, List<Multiaddr> addresses, Throwable cause) {
    return new Failure(
        String.format(
            Locale.ROOT,
            "%s cannot be reached as a peer at %s: %s",
            url,
            addresses,
            cause.getMessage()),
        cause);
  }

  /**
   * The addresses to dial: first the host of the URL, which the node itself may not know, then the
   * addresses that the node announces, then the URL itself.
   */
  static List<Multiaddr> addresses(URI url, NodeInfo node) {
    List<Multiaddr> announced = new ArrayList<>();
    for (String text : node.addresses()) {
      Multiaddr address = read(text);
      if (address != null
          && (address.peer() == null || address.peer().equals(peer(node)))
          && address.withoutPeer().isTcp()
          && address.port() != 0) {
        announced.add(address.withoutPeer());
      }
    }
    Set<Multiaddr> all = new LinkedHashSet<>();
    announced.forEach(address -> all.add(Multiaddr.tcp(url.getHost(), address.port())));
    if (!announced.isEmpty()) {
      all.addAll(Reach.plausible(announced, Multiaddr.tcp(url.getHost(), announced.get(0).port())));
    }
    return Stream.concat(all.stream().limit(MAX_ADDRESSES - 1), Stream.of(Multiaddr.ofUrl(url)))
        .toList();
  }

  private static @Nullable Multiaddr read(String text) {
    try {
      return Multiaddr.parse(text);
    } catch (MalformedException e) {
      return null;
    }
  }

  private static PeerId peer(NodeInfo node) {
    return PeerId.parse(node.peerId().toString());
  }

  /** Runs an action on the host's event loop. */
  private static <T> Future<T> on(Host host, Supplier<Future<T>> action) {
    Promise<T> promise = Promise.promise();
    host.loop().execute(() -> action.get().onComplete(promise));
    return promise.future();
  }
}
