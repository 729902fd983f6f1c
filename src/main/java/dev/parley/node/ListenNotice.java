package dev.parley.node;

import dev.parley.libp2p.Multiaddr;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** The line of the log that says, at the start, who can become a peer of a node. */
record ListenNotice(Level level, String text) {

  private static final String HOW_TO_OPEN =
      "set p2p.listen to [\"/ip4/0.0.0.0/tcp/4001\"] and list their peer ids in p2p.allow_peers;"
          + " see /docs/run/network";

  private static final String RISK =
      "can copy names, groups, channels and who writes to whom, and fill the disk."
          + " List the peer ids of your nodes in p2p.allow_peers; see"
          + " /docs/run/network#what-a-stranger-can-do";

  static ListenNotice of(NetworkOptions options) {
    if (options.dialsStrangers() && options.listenBeyondLoopback().isEmpty()) {
      return new ListenNotice(
          Level.WARN,
          "p2p.listen has no address for other machines, but this node dials any node that it finds"
              + " through "
              + (options.mdns() ? "p2p.mdns" : "p2p.bootstrap and Kademlia")
              + ". That node "
              + RISK);
    }
    return ofListening(options);
  }

  private static ListenNotice ofListening(NetworkOptions options) {
    List<Multiaddr> outside = options.listenBeyondLoopback();
    if (options.listen().isEmpty()) {
      return new ListenNotice(Level.INFO, "p2p.listen is empty: this node only dials other nodes");
    }
    if (outside.isEmpty() && !options.announce().isEmpty()) {
      return new ListenNotice(
          Level.WARN,
          "p2p.announce is set, but this node listens for peers on loopback only. Unless a proxy"
              + " on this machine forwards to it, other nodes cannot connect: "
              + HOW_TO_OPEN);
    }
    if (outside.isEmpty()) {
      return options.mdns()
          ? new ListenNotice(
              Level.WARN,
              "p2p.mdns is on, but this node listens for peers on loopback only. Nodes on the"
                  + " local network cannot find it: "
                  + HOW_TO_OPEN)
          : new ListenNotice(
              Level.INFO,
              "only nodes on this machine can connect to this one. To let in others, "
                  + HOW_TO_OPEN);
    }
    String where = outside.stream().map(Multiaddr::toString).collect(Collectors.joining(", "));
    if (options.isOpenToStrangers()) {
      return new ListenNotice(
          Level.WARN, "any node that reaches " + where + " can join. It " + RISK);
    }
    return new ListenNotice(
        Level.INFO,
        "other machines can reach " + where + "; only the nodes in p2p.allow_peers can join");
  }

  void writeTo(Logger log) {
    log.atLevel(level).log(text);
  }
}
