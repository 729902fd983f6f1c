package dev.parley.libp2p.identify;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.libp2p.wire.ProtoReader;
import dev.parley.libp2p.wire.ProtoWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The addresses of a peer, signed by it (libp2p RFC 0003).
///
/// @param seq unsigned sequence number; the highest record of a peer wins
public record PeerRecord(PeerId peer, long seq, List<Multiaddr> addresses) {

  /// The maximum number of addresses read from a peer record.
  static final int MAX_ADDRESSES = 32;

  private static final String DOMAIN = "libp2p-peer-record";

  /// The multicodec code libp2p-peer-record.
  private static final byte[] PAYLOAD_TYPE = {0x03, 0x01};

  private static final int PEER = 1;
  private static final int SEQ = 2;
  private static final int ADDRESS = 3;
  private static final int ADDRESS_BYTES = 1;

  public PeerRecord {
    addresses = List.copyOf(addresses);
  }

  /// Reads a record and verifies that its peer signed it.
  public static PeerRecord open(Envelope envelope) {
    if (!Arrays.equals(envelope.payloadType(), PAYLOAD_TYPE)) {
      throw new MalformedException("an envelope holds something else than a peer record");
    }
    PeerRecord record = decode(envelope.payload());
    if (!record.peer.equals(envelope.key().peerId())) {
      throw new MalformedException(
          "a peer record is about another peer than the one that signed it");
    }
    if (!envelope.isSignedFor(DOMAIN)) {
      throw new MalformedException("the signature of a peer record is wrong");
    }
    return record;
  }

  public Envelope seal(PrivateKey key) {
    return Envelope.seal(key, DOMAIN, PAYLOAD_TYPE, encoded());
  }

  /// Reads a record without verifying it.
  static PeerRecord decode(byte[] encoded) {
    PeerId peer = null;
    long seq = 0;
    List<Multiaddr> addresses = new ArrayList<>();
    ProtoReader reader = new ProtoReader(encoded);
    while (reader.next()) {
      switch (reader.field()) {
        case PEER -> peer = PeerId.of(reader.bytes(PeerId.MAX_LENGTH));
        case SEQ -> seq = reader.number();
        case ADDRESS -> add(addresses, reader.message(reader.remaining()));
        default -> reader.skip();
      }
    }
    if (peer == null) {
      throw new MalformedException("a peer record names its peer");
    }
    return new PeerRecord(peer, seq, addresses);
  }

  private static void add(List<Multiaddr> addresses, ProtoReader info) {
    while (info.next()) {
      if (info.field() == ADDRESS_BYTES) {
        AddressList.add(addresses, info.bytes(info.remaining()), MAX_ADDRESSES);
      } else {
        info.skip();
      }
    }
  }

  byte[] encoded() {
    ProtoWriter writer = new ProtoWriter(64 + 32 * addresses.size());
    writer.bytes(PEER, peer.bytes()).number(SEQ, seq);
    for (Multiaddr address : addresses) {
      writer.message(ADDRESS, new ProtoWriter().bytes(ADDRESS_BYTES, address.encoded()));
    }
    return writer.toBytes();
  }
}
