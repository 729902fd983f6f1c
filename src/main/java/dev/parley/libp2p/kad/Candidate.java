package dev.parley.libp2p.kad;

import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A candidate peer in a Kademlia lookup.
final class Candidate {

  /// The maximum number of queries to one candidate. Retries use addresses from other sources, so
  /// that false ones cannot hide a peer.
  private static final int MAX_ATTEMPTS = 3;

  /// The maximum number of tracked peers that have reported this candidate.
  private static final int MAX_REPORTERS = 4;

  /// A source is distrusted once this many peers that it reported have failed, and none has
  /// responded.
  private static final int MIN_FAILED_REPORTS = 4;

  final PeerId peer;
  final KademliaKey key;

  /// The disjoint path: the initial peer through which this one was found.
  final int path;

  /// Whether the candidate comes from this node's own routing table, and so needs no trusted
  /// source.
  private final boolean known;

  State state = State.HEARD_OF;
  @Nullable IpNetwork subnet;
  private final List<Candidate> sources = new ArrayList<>(1);
  private List<Multiaddr> addresses;
  private int attempts;
  private int reportedAndAnswered;
  private int reportedAndFailed;

  enum State {
    HEARD_OF,
    ASKED,
    ANSWERED,
    FAILED
  }

  Candidate(
      PeerAddresses reported, @Nullable Candidate source, int path, @Nullable IpNetwork subnet) {
    this.peer = reported.peer();
    this.key = KademliaKey.of(peer);
    this.addresses = reported.addresses();
    this.path = path;
    this.subnet = subnet;
    this.known = source == null;
    if (!known) {
      sources.add(source);
    }
  }

  PeerAddresses peerAddresses() {
    return new PeerAddresses(peer, addresses);
  }

  void asked() {
    state = State.ASKED;
    attempts++;
  }

  void answered(PeerQuery.Answer answer, @Nullable IpNetwork proven) {
    state = State.ANSWERED;
    subnet = proven;
    sources.forEach(source -> source.reportedAndAnswered++);
    if (answer.dialled()) {
      addresses = merged(List.of(answer.from().withoutPeer()), addresses);
    }
  }

  void failed() {
    state = State.FAILED;
    sources.forEach(source -> source.reportedAndFailed++);
  }

  /// Records a peer that has reported this candidate. A failed candidate is retried at any new
  /// addresses.
  void addSource(PeerAddresses reported, Candidate source) {
    if (sources.contains(source)) {
      return;
    }
    if (!known && sources.size() < MAX_REPORTERS) {
      sources.add(source);
    }
    boolean news = !addresses.containsAll(reported.addresses());
    if (news && state == State.FAILED && attempts < MAX_ATTEMPTS) {
      state = State.HEARD_OF;
      addresses = reported.addresses();
    } else if (news && state == State.HEARD_OF) {
      addresses = merged(addresses, reported.addresses());
    }
  }

  private static List<Multiaddr> merged(List<Multiaddr> first, List<Multiaddr> then) {
    List<Multiaddr> all = new ArrayList<>(first);
    for (Multiaddr address : then) {
      if (!all.contains(address) && all.size() < KademliaMessage.MAX_ADDRESSES) {
        all.add(address);
      }
    }
    return List.copyOf(all);
  }

  /// Whether all sources of this peer are distrusted.
  boolean hasOnlyDistrustedSources() {
    for (Candidate source : sources) {
      if (!source.reportsBadPeers()) {
        return false;
      }
    }
    return !known;
  }

  private boolean reportsBadPeers() {
    return reportedAndFailed >= MIN_FAILED_REPORTS && reportedAndFailed > 3 * reportedAndAnswered;
  }
}
