package dev.parley.node.peers;

import dev.parley.node.config.NetworkOptions;
import dev.parley.protocol.Access;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/// The line of the log that says, at the start, who can become a peer of a node.
record ListenNotice(Level level, String text) {

  private static final String HOW_TO_LISTEN =
      "set p2p.listen to [\"/ip4/0.0.0.0/tcp/4001\"]; see /docs/run/network#peer-discovery-and-bootstrap-nodes";

  private static final String RISK =
      "can copy names, groups, channels and who writes to whom, and fill the disk."
          + " List the peer ids of your nodes in p2p.allow_peers, or start with --private; see"
          + " /docs/run/network#risks-of-an-open-network";

  private static final ListenNotice WITHHELD =
      new ListenNotice(
          Level.INFO,
          "other nodes cannot connect to this open node through its HTTP port. To let yours in,"
              + " list their peer ids in p2p.allow_peers; to let in any node, set p2p.websocket to"
              + " \"on\". See /docs/run/network#peer-connections-over-websocket");

  private static final ListenNotice NO_PORT_NEEDED =
      new ListenNotice(
          Level.INFO,
          "this node needs no open port: it connects to the other nodes of its network");

  static ListenNotice of(NetworkOptions options, Access access, WebSocketAccess webSocket) {
    List<String> outside = new ArrayList<>();
    if (webSocket == WebSocketAccess.EXPOSED) {
      outside.add("the HTTP port");
    }
    options.listenBeyondLoopback().forEach(address -> outside.add(address.toString()));
    if (outside.isEmpty()) {
      if (access == Access.OPEN && options.dialsStrangers()) {
        return ofDialling();
      }
      ListenNotice notice = ofLoopback(options);
      if (notice.level != Level.INFO) {
        return notice;
      }
      return switch (access) {
        case PRIVATE -> NO_PORT_NEEDED;
        // The line about its access mode says the same.
        case LOCAL -> new ListenNotice(Level.DEBUG, notice.text);
        case OPEN -> webSocket == WebSocketAccess.WITHHELD ? WITHHELD : notice;
      };
    }
    String where = String.join(", ", outside);
    if (access == Access.OPEN && options.rules().allowedPeers().isEmpty()) {
      return new ListenNotice(
          Level.WARN, "any node that reaches " + where + " can join. It " + RISK);
    }
    String who = access == Access.OPEN ? "in p2p.allow_peers" : "of the network";
    return new ListenNotice(
        Level.INFO,
        "other nodes can connect through " + where + "; only the nodes " + who + " get in");
  }

  private static ListenNotice ofDialling() {
    return new ListenNotice(
        Level.WARN,
        "p2p.listen has no address for other machines, but this node dials any node that it finds"
            + " through p2p.bootstrap and Kademlia. That node "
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

    return new ListenNotice(
        Level.INFO,
        "only nodes on this machine can connect to this one. To let in others, " + HOW_TO_LISTEN);
  }

  void writeTo(Logger log) {
    log.atLevel(level).log(text);
  }
}
