package dev.parley.libp2p.kad;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the responses to Kademlia requests from the routing table.
final class Responder {

  /// The maximum size of a response's type and length fields.
  private static final int MESSAGE_OVERHEAD = 8;

  private static final int PEER_OVERHEAD = 4 + 2 + PeerId.MAX_LENGTH + 2;

  /// The protobuf overhead of an address: its tag and length.
  private static final int ADDRESS_OVERHEAD = 3;

  private final Host host;
  private final RoutingTable table;
  private final ReportedAddresses reported;
  private final int addressBytesPerPeer;

  Responder(Host host, RoutingTable table, ReportedAddresses reported) {
    this.host = host;
    this.table = table;
    this.reported = reported;
    this.addressBytesPerPeer =
        (KademliaMessage.MAX_WRITTEN - MESSAGE_OVERHEAD) / Kademlia.K - PEER_OVERHEAD;
  }

  /// Responds with closer peers, also to requests for values and providers, which this node does
  /// not store.
  KademliaMessage answer(KademliaMessage request, Connection asker) {
    List<KademliaMessage.Peer> closer =
        switch (request.type()) {
          case FIND_NODE, GET_VALUE, GET_PROVIDERS -> closer(request.key(), asker);
          default -> List.of();
        };
    return KademliaMessage.answer(request.type(), closer);
  }

  private List<KademliaMessage.Peer> closer(byte[] name, Connection asker) {
    List<KademliaMessage.Peer> answer = new ArrayList<>();
    PeerId wanted = peer(name);
    addWantedPeer(wanted, asker, answer);
    List<TableEntry> nearest =
        table.closest(
            KademliaKey.of(name),
            Kademlia.K,
            contact ->
                !contact.isSuspect()
                    && !contact.peer.equals(wanted)
                    && !contact.peer.equals(asker.remotePeer()));
    for (TableEntry contact : nearest) {
      addPeer(contact.peer, contact.addresses(), asker, answer);
    }
    return answer.subList(0, Math.min(answer.size(), Kademlia.K));
  }

  /// Adds the requested peer itself, if this node knows it.
  private void addWantedPeer(
      @Nullable PeerId wanted, Connection asker, List<KademliaMessage.Peer> answer) {
    if (wanted == null || wanted.equals(asker.remotePeer())) {
      return;
    }
    if (wanted.equals(host.peerId())) {
      addPeer(wanted, host.addresses(), asker, answer);
      return;
    }
    TableEntry contact = table.get(wanted);
    Connection connection = host.connection(wanted);
    PeerInfo info = connection == null ? null : connection.info();
    if (contact != null) {
      addPeer(wanted, contact.addresses(), asker, answer);
    } else if (connection != null && info != null) {
      List<Multiaddr> said =
          reported.dialable(wanted, info.addresses(), connection.remoteAddress());
      addPeer(wanted, said, asker, answer);
    }
  }

  private void addPeer(
      PeerId peer, List<Multiaddr> addresses, Connection asker, List<KademliaMessage.Peer> answer) {
    List<Multiaddr> fitting = new ArrayList<>();
    int room = addressBytesPerPeer;
    for (Multiaddr address : reported.usableBy(addresses, asker.remoteAddress())) {
      room -= address.encoded().length + ADDRESS_OVERHEAD;
      if (room < 0) {
        break;
      }
      fitting.add(address);
    }
    if (!fitting.isEmpty()) {
      answer.add(new KademliaMessage.Peer(peer, fitting, host.connection(peer) != null));
    }
  }

  private static @Nullable PeerId peer(byte[] name) {
    try {
      return PeerId.of(name);
    } catch (MalformedException _) {
      return null;
    }
  }
}
