package dev.parley.libp2p.kad;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.wire.ProtoReader;
import dev.parley.libp2p.wire.ProtoWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request or response (kad-dht, section "RPC messages"). Records and providers are ignored,
/// since this node stores none.
record KademliaMessage(Type type, byte[] key, List<Peer> closer) {

  /// The maximum size of a sent message: the smallest limit of other implementations, that of
  /// rust-libp2p.
  static final int MAX_WRITTEN = 16 << 10;

  /// The longest response that is read: k peers with 200 addresses each, as go-libp2p may send.
  static final int MAX_READ = 256 << 10;

  /// The maximum number of addresses per peer that are sent or read.
  static final int MAX_ADDRESSES = 16;

  /// The maximum number of peers read from a response: twice the usual k, since js-libp2p may list
  /// a peer twice.
  static final int MAX_PEERS = 40;

  /// The maximum key length. Peer ids have at most 42 bytes, but the keys of DHT records may be
  /// longer.
  private static final int MAX_KEY = 1_024;

  private static final int TYPE = 1;
  private static final int KEY = 2;
  private static final int CLOSER_PEERS = 8;
  private static final int PEER_ID = 1;
  private static final int PEER_ADDRESS = 2;
  private static final int PEER_CONNECTION = 3;
  private static final byte[] NO_KEY = {};

  /// The Kademlia message types. The ordinal is the number on the wire.
  enum Type {
    PUT_VALUE,
    GET_VALUE,
    ADD_PROVIDER,
    GET_PROVIDERS,
    FIND_NODE,
    PING;

    private static final Type[] NUMBERED = values();

    static Type of(long number) {
      if (number < 0 || number >= NUMBERED.length) {
        throw new MalformedException("no Kademlia message has the type " + number);
      }
      return NUMBERED[(int) number];
    }
  }

  /// A peer in a response; `connected` tells whether the sender is connected to it.
  record Peer(PeerId id, List<Multiaddr> addresses, boolean connected) {}

  static KademliaMessage findNode(byte[] key) {
    return new KademliaMessage(Type.FIND_NODE, key, List.of());
  }

  static KademliaMessage answer(Type type, List<Peer> closer) {
    return new KademliaMessage(type, NO_KEY, closer);
  }

  byte[] encode() {
    ProtoWriter out = new ProtoWriter(256);
    if (type != Type.PUT_VALUE) {
      out.number(TYPE, type.ordinal());
    }
    if (key.length > 0) {
      out.bytes(KEY, key);
    }
    for (Peer peer : closer) {
      out.message(CLOSER_PEERS, encode(peer));
    }
    return out.toBytes();
  }

  private static ProtoWriter encode(Peer peer) {
    ProtoWriter out = new ProtoWriter(128).bytes(PEER_ID, peer.id.bytes());
    for (Multiaddr address : peer.addresses) {
      out.bytes(PEER_ADDRESS, address.encoded());
    }
    return peer.connected ? out.number(PEER_CONNECTION, 1) : out;
  }

  static KademliaMessage decode(byte[] encoded) {
    ProtoReader in = new ProtoReader(encoded);
    Type type = Type.PUT_VALUE;
    byte[] key = NO_KEY;
    List<Peer> closer = new ArrayList<>();
    int listed = 0;
    while (in.next()) {
      switch (in.field()) {
        case TYPE -> type = Type.of(in.number());
        case KEY -> key = in.bytes(MAX_KEY);
        case CLOSER_PEERS -> {
          ProtoReader inner = in.message(MAX_READ);
          Peer peer = ++listed <= MAX_PEERS ? decodePeer(inner) : null;
          if (peer != null) {
            closer.add(peer);
          }
        }
        default -> in.skip();
      }
    }
    return new KademliaMessage(type, key, closer);
  }

  /// Decodes a peer; null if its id is of an unknown kind, which is allowed.
  private static @Nullable Peer decodePeer(ProtoReader in) {
    byte[] id = NO_KEY;
    List<Multiaddr> addresses = new ArrayList<>(2);
    boolean connected = false;
    int listed = 0;
    while (in.next()) {
      switch (in.field()) {
        case PEER_ID -> id = in.bytes(MAX_KEY);
        case PEER_ADDRESS -> {
          byte[] address = in.bytes(MAX_READ);
          if (++listed <= MAX_ADDRESSES) {
            addKnown(address, addresses);
          }
        }
        case PEER_CONNECTION -> connected = in.number() == 1;
        default -> in.skip();
      }
    }
    try {
      return new Peer(PeerId.of(id), List.copyOf(addresses), connected);
    } catch (MalformedException _) {
      return null;
    }
  }

  /// Decodes and adds an address, unless it has an unknown protocol.
  private static void addKnown(byte[] encoded, List<Multiaddr> addresses) {
    try {
      Multiaddr address = Multiaddr.decode(encoded);
      if (!addresses.contains(address)) {
        addresses.add(address);
      }
    } catch (MalformedException _) {
      // Skip this address; the peer's others may be usable.
    }
  }
}
