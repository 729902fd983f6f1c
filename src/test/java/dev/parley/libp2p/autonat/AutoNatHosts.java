package dev.parley.libp2p.autonat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.KeyType;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PrivateKey;
import dev.parley.libp2p.sim.Plaintext;
import dev.parley.libp2p.sim.SimNetwork;
import dev.parley.libp2p.sim.SimOptions;
import dev.parley.libp2p.sim.VirtualTime;
import dev.parley.libp2p.yamux.YamuxSession;
import java.util.List;
import java.util.Random;

/** Hosts with AutoNAT, each in a network of its own. */
final class AutoNatHosts {

  final VirtualTime time = new VirtualTime(1);
  final SimNetwork network = new SimNetwork(time, SimOptions.DEFAULT);

  /** A host, and what it knows of itself. */
  static final class Node {
    Host host;
    Host dialler;
    AutoNat autoNat;
    int changes;

    Multiaddr address() {
      return host.addresses().get(0).withPeer(host.peerId());
    }
  }

  static String ip(int n) {
    return n + ".1.1.1";
  }

  /** A host that can be dialled where it says. */
  Node start(int n) {
    return start(n, 4001);
  }

  /** A host that says it listens on a port; only 4001 is open. */
  Node start(int n, int port) {
    return start(n, List.of(Multiaddr.parse("/ip4/" + ip(n) + "/tcp/" + port)));
  }

  Node start(int n, List<Multiaddr> announced) {
    Node node = new Node();
    Loop loop = time.loop();
    PrivateKey key = key(n);
    HostOptions options =
        HostOptions.of(key, Multiaddr.parse("/ip4/" + ip(n) + "/tcp/4001")).withAnnounce(announced);
    node.host = start(loop, n, options);
    node.dialler = start(loop, n, HostOptions.of(key(1_000 + n)));
    loop.execute(() -> node.autoNat = AutoNat.start(node.host, node.dialler, () -> node.changes++));
    time.run(10);
    return node;
  }

  private Host start(Loop loop, int n, HostOptions options) {
    var starting =
        Libp2p.host(
            loop,
            network.transport(loop, ip(n)),
            new Plaintext(options.key(), List.of(YamuxSession.PROTOCOL)),
            options);
    time.run(10);
    return starting.result();
  }

  private static PrivateKey key(int n) {
    return PrivateKey.generate(KeyType.ED25519, new Random(n));
  }

  void connect(Node from, Node to) {
    from.host.loop().execute(() -> from.host.connect(to.address()));
    time.run(2_000);
  }
}
