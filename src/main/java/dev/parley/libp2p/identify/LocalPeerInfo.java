package dev.parley.libp2p.identify;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The host's own identify message; it is signed again only after its addresses or protocols
/// changed.
final class LocalPeerInfo {

  /// The size limit of this host's identify message. Some peers read only 4096 bytes, including the
  /// observed address.
  private static final int MAX_LENGTH = 4_096 - Multiaddr.MAX_LENGTH - 32;

  /// The maximum number of announced addresses, which other implementations all accept.
  private static final int MAX_ADDRESSES = 16;

  /// The protocol version of the public libp2p network.
  private static final String PROTOCOL_VERSION = "ipfs/0.1.0";

  private static final int MAX_VERSION = 128;

  private final Host host;
  private final String agentVersion;
  private @Nullable List<Multiaddr> addresses;
  private @Nullable List<String> protocols;
  @LateInit private IdentifyMessage message;
  private long seq;
  private int version;

  LocalPeerInfo(Host host, String agentVersion) {
    if (agentVersion.length() > MAX_VERSION) {
      throw new IllegalArgumentException("a version has at most " + MAX_VERSION + " characters");
    }
    this.host = host;
    this.agentVersion = agentVersion;
  }

  /// Returns a version that increments whenever the host's addresses or protocols change.
  int version() {
    refresh();
    return version;
  }

  /// The encoded message for a peer, with the address at which this host sees it.
  byte[] to(Multiaddr observedAddress) {
    refresh();
    message.observedAddress = observedAddress;
    return message.encoded();
  }

  private void refresh() {
    if (host.addresses().equals(addresses) && host.protocols().equals(protocols)) {
      return;
    }
    addresses = List.copyOf(host.addresses());
    protocols = List.copyOf(host.protocols());
    seq = Math.max(host.loop().wallClock(), seq + 1);
    version++;
    message = fitting();
  }

  /// Builds the identify message with as many addresses, and then protocols, as fit its size limit.
  private IdentifyMessage fitting() {
    List<Multiaddr> told =
        new ArrayList<>(
            requireNonNull(addresses).subList(0, Math.min(MAX_ADDRESSES, addresses.size())));
    List<String> spoken = new ArrayList<>(protocols);
    IdentifyMessage built = message(told, spoken);
    while (built.encoded().length > MAX_LENGTH) {
      List<?> shortened = told.size() > 1 ? told : spoken;
      shortened.removeLast();
      built = message(told, spoken);
    }
    return built;
  }

  private IdentifyMessage message(List<Multiaddr> told, List<String> spoken) {
    IdentifyMessage built = new IdentifyMessage();
    built.publicKey = host.key().publicKey().encoded();
    built.listenAddresses.addAll(told);
    built.protocols.addAll(spoken);
    built.protocolVersion = PROTOCOL_VERSION;
    built.agentVersion = agentVersion;
    built.signedPeerRecord = new PeerRecord(host.peerId(), seq, told).seal(host.key()).encoded();
    return built;
  }
}
