package dev.parley.libp2p.identify;

import dev.parley.base.BoundedMap;
import dev.parley.base.Contract;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Validates identify messages against their sender's authenticated identity.
final class IdentifyVerifier {

  /// The size of the cache of signed peer records, which outlive a connection.
  private static final int MAX_RECORDS = 512;

  /// The tolerated clock skew of a signed peer record.
  private static final long AHEAD_MILLIS = 60_000;

  private final LongSupplier wallClock;

  /// An LRU cache of the newest record of each peer.
  private final Map<PeerId, PeerRecord> newest = new BoundedMap<>(MAX_RECORDS);

  IdentifyVerifier(LongSupplier wallClock) {
    this.wallClock = wallClock;
  }

  /// Validates an identify response, which unlike a push must contain the public key.
  PeerInfo answer(Connection connection, IdentifyMessage message) {
    if (message.publicKey == null) {
      throw new MalformedException("identify has no public key");
    }
    return info(connection.remotePeer(), message, null);
  }

  /// Applies a push: it changes only the fields that it contains.
  PeerInfo push(Connection connection, IdentifyMessage message, @Nullable PeerInfo known) {
    return info(connection.remotePeer(), message, known);
  }

  private PeerInfo info(PeerId peer, IdentifyMessage message, @Nullable PeerInfo known) {
    if (message.publicKey != null && !PublicKey.decode(message.publicKey).peerId().equals(peer)) {
      throw new MalformedException("the public key is another peer's");
    }
    PeerInfo before =
        known != null ? known : new PeerInfo(peer, List.of(), List.of(), null, "", "");
    return new PeerInfo(
        peer,
        addresses(peer, message, before),
        message.protocols.isEmpty() ? before.protocols() : message.protocols,
        first(message.observedAddress, before.observedAddress()),
        first(message.protocolVersion, before.protocolVersion()),
        first(message.agentVersion, before.agentVersion()));
  }

  @Contract("_, !null -> !null")
  private static <T> @Nullable T first(@Nullable T said, @Nullable T before) {
    return said != null ? said : before;
  }

  private List<Multiaddr> addresses(PeerId peer, IdentifyMessage message, PeerInfo before) {
    if (message.signedPeerRecord != null) {
      PeerRecord record = PeerRecord.open(Envelope.decode(message.signedPeerRecord));
      if (!record.peer().equals(peer)) {
        throw new MalformedException("the peer record is another peer's");
      }
      return AddressList.of(peer, newer(record).addresses());
    }
    return message.listenAddresses.isEmpty()
        ? before.addresses()
        : AddressList.of(peer, message.listenAddresses);
  }

  private PeerRecord newer(PeerRecord record) {
    PeerRecord last = newest.get(record.peer());
    if (last != null
        && Long.compareUnsigned(record.seq(), last.seq()) <= 0
        && (!isAhead(last) || isAhead(record))) {
      return last;
    }
    newest.put(record.peer(), record);
    return record;
  }

  private boolean isAhead(PeerRecord record) {
    return Long.compareUnsigned(record.seq(), wallClock.getAsLong() + AHEAD_MILLIS) > 0;
  }
}
