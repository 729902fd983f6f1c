package dev.parley.libp2p.autonat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.Requests;
import dev.parley.libp2p.autonat.AutoNatMessage.Request;
import dev.parley.libp2p.autonat.AutoNatMessage.Response;
import dev.parley.libp2p.autonat.AutoNatMessage.Status;
import dev.parley.libp2p.peers.IpGroup;
import dev.parley.libp2p.peers.Reach;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether this host is reachable by asking peers to dial it back, and does the same for
 * them. Each network of peers has one vote, so that one operator cannot outvote the others.
 */
public final class AutoNat {

  public static final String PROTOCOL = "/libp2p/autonat/1.0.0";

  /** Whether others can dial a host. */
  public enum Reachability {
    /** Nobody has tried yet. */
    UNKNOWN,
    REACHABLE,
    UNREACHABLE
  }

  private static final long TICK_MILLIS = 15_000;

  /** How long a vote counts; after half of the time the network is asked again. */
  static final long VOTE_MILLIS = 30 * 60_000;

  private static final int MAX_VOTES = 16;

  private final Host host;
  private final Host dialler;
  private final Runnable changed;
  private final DialBackServer server;
  private final Loop.Timer tick;
  private final Map<IpGroup, Vote> votes = new LinkedHashMap<>();
  private boolean asking;

  /** A network's answer; the status is null without one. Only an attempted dial counts. */
  private record Vote(Status status, long at) {}

  private AutoNat(Host host, Host dialler, Runnable changed) {
    this.host = host;
    this.dialler = dialler;
    this.changed = changed;
    server = new DialBackServer(host, dialler);
    tick = host.loop().every(TICK_MILLIS, this::ask);
  }

  /**
   * Starts on the host's loop.
   *
   * @param dialler dials peers that ask for it: a host on the same loop with a key of its own,
   *     which does not listen. It ends with this.
   * @param changed runs when {@link #reachability()} has changed
   */
  public static AutoNat start(Host host, Host dialler, Runnable changed) {
    return new AutoNat(host, dialler, changed);
  }

  /** The majority of the recent votes; a tie counts as reachable. */
  public Reachability reachability() {
    long now = host.loop().now();
    int reached = 0;
    int failed = 0;
    for (Vote vote : votes.values()) {
      if (now - vote.at < VOTE_MILLIS) {
        reached += vote.status == Status.OK ? 1 : 0;
        failed += vote.status == Status.DIAL_ERROR ? 1 : 0;
      }
    }
    if (reached + failed == 0) {
      return Reachability.UNKNOWN;
    }
    if (reached >= failed) {
      return Reachability.REACHABLE;
    }
    // Peers dial back by TCP, which says nothing about a WebSocket.
    boolean hasWebSocket = host.addresses().stream().anyMatch(Multiaddr::isWebSocket);
    return hasWebSocket ? Reachability.UNKNOWN : Reachability.UNREACHABLE;
  }

  public Future<Void> close() {
    tick.cancel();
    server.close();
    host.unhandle(PROTOCOL);
    return dialler.close();
  }

  private void ask() {
    if (asking) {
      return;
    }
    long now = host.loop().now();
    for (Connection connection : host.connections()) {
      PeerInfo info = connection.info();
      Vote last = votes.get(IpGroup.of(connection.remoteAddress()));
      boolean due = last == null || now - last.at >= VOTE_MILLIS / 2;
      // Over WebSocket the peer may see a proxy, and would dial that.
      if (due && connection.remoteAddress().isTcp() && info != null && info.speaks(PROTOCOL)) {
        List<Multiaddr> addresses = addresses(info);
        if (!addresses.isEmpty()) {
          ask(connection, addresses);
          return;
        }
      }
    }
  }

  private void ask(Connection connection, List<Multiaddr> addresses) {
    asking = true;
    Requests.request(
            host,
            connection.remotePeer(),
            PROTOCOL,
            new Request(host.peerId(), addresses).encoded(),
            DialBackServer.REQUESTS)
        .map(Response::decode)
        .onComplete(
            answer -> {
              asking = false;
              count(connection, answer.succeeded() ? answer.result().status() : null);
            });
  }

  private void count(Connection connection, Status status) {
    Reachability before = reachability();
    IpGroup voter = IpGroup.of(connection.remoteAddress());
    votes.remove(voter);
    if (votes.size() == MAX_VOTES) {
      votes.remove(votes.keySet().iterator().next());
    }
    votes.put(voter, new Vote(status, host.loop().now()));
    if (reachability() != before) {
      changed.run();
    }
  }

  /**
   * The candidate addresses of this host: the announced ones, and the IP address that the peer
   * observes combined with their ports. This finds a forwarded port.
   */
  private List<Multiaddr> addresses(PeerInfo info) {
    Set<Multiaddr> addresses = new LinkedHashSet<>(host.addresses());
    Multiaddr seen = info.observedAddress();
    if (seen != null && Reach.of(seen) != Reach.NOWHERE) {
      for (Multiaddr own : List.copyOf(addresses)) {
        if (own.isTcp()) {
          String family = seen.parts().get(0).protocol().label();
          addresses.add(Multiaddr.parse("/" + family + "/" + seen.host() + "/tcp/" + own.port()));
        }
      }
    }
    return new ArrayList<>(addresses);
  }
}
