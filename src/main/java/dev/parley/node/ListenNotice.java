package dev.parley.node;

import dev.parley.libp2p.Multiaddr;
import dev.parley.protocol.Access;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** The line of the log that says, at the start, who can become a peer of a node. */
record ListenNotice(Level level, String text) {

  private static final String HOW_TO_LISTEN =
      "set p2p.listen to [\"/ip4/0.0.0.0/tcp/4001\"]; see /docs/run/network";

  private static final String RISK =
      "can copy names, groups, channels and who writes to whom, and fill the disk."
          + " List the peer ids of your nodes in p2p.allow_peers, or start with --private; see"
          + " /docs/run/network#what-a-stranger-can-do";

  static ListenNotice of(NetworkOptions options, Access access) {
    List<Multiaddr> outside = options.listenBeyondLoopback();
    if (outside.isEmpty()) {
      return access == Access.OPEN && options.dialsStrangers()
          ? ofDialling(options)
          : ofLoopback(options);
    }
    String where = outside.stream().map(Multiaddr::toString).collect(Collectors.joining(", "));
    if (access == Access.OPEN && options.isOpenToStrangers()) {
      return new ListenNotice(
          Level.WARN, "any node that reaches " + where + " can join. It " + RISK);
    }
    String who = access == Access.OPEN ? "in p2p.allow_peers" : "of the network";
    return new ListenNotice(
        Level.INFO, "other machines can reach " + where + "; only the nodes " + who + " get in");
  }

  private static ListenNotice ofDialling(NetworkOptions options) {
    return new ListenNotice(
        Level.WARN,
        "p2p.listen has no address for other machines, but this node dials any node that it finds"
            + " through "
            + (options.mdns() ? "p2p.mdns" : "p2p.bootstrap and Kademlia")
            + ". That node "
            + RISK);
  }

  private static ListenNotice ofLoopback(NetworkOptions options) {
    if (options.listen().isEmpty()) {
      return new ListenNotice(Level.INFO, "p2p.listen is empty: this node only dials other nodes");
    }
    if (!options.announce().isEmpty()) {
      return new ListenNotice(
          Level.WARN,
          "p2p.announce is set, but this node listens for peers on loopback only. Unless a proxy"
              + " on this machine forwards to it, other nodes cannot connect: "
              + HOW_TO_LISTEN);
    }
    if (options.mdns()) {
      return new ListenNotice(
          Level.WARN,
          "p2p.mdns is on, but this node listens for peers on loopback only. Nodes on the"
              + " local network cannot find it: "
              + HOW_TO_LISTEN);
    }
    return new ListenNotice(
        Level.INFO,
        "only nodes on this machine can connect to this one. To let in others, " + HOW_TO_LISTEN);
  }

  void writeTo(Logger log) {
    log.atLevel(level).log(text);
  }
}
