package dev.parley.libp2p.kad;

import dev.parley.libp2p.IpNetwork;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import java.util.ArrayList;
import java.util.List;

/** A peer in a lookup. */
final class Candidate {

  /**
   * After a failure, addresses from other peers are tried too, so wrong ones cannot hide a peer.
   */
  private static final int MAX_ATTEMPTS = 3;

  /** More sources aren't stored. */
  private static final int MAX_TELLERS = 4;

  /** A source is distrusted after so many of its peers have failed and none has answered. */
  private static final int PATIENCE = 4;

  final PeerId peer;
  final KademliaKey key;

  /** The disjoint path: the initial peer through which this one was found. */
  final int path;

  /** Whether it is in this node's own table, so no source is needed. */
  private final boolean known;

  State state = State.HEARD_OF;
  IpNetwork subnet;
  private final List<Candidate> sources = new ArrayList<>(1);
  private List<Multiaddr> addresses;
  private int attempts;
  private int toldAndAnswered;
  private int toldAndFailed;

  /** The progress of the query to this peer. */
  enum State {
    HEARD_OF,
    ASKED,
    ANSWERED,
    FAILED
  }

  Candidate(PeerAddresses told, Candidate teller, int path, IpNetwork subnet) {
    this.peer = told.peer();
    this.key = KademliaKey.of(peer);
    this.addresses = told.addresses();
    this.path = path;
    this.subnet = subnet;
    this.known = teller == null;
    if (!known) {
      sources.add(teller);
    }
  }

  PeerAddresses whereabouts() {
    return new PeerAddresses(peer, addresses);
  }

  void asked() {
    state = State.ASKED;
    attempts++;
  }

  void answered(PeerQuery.Answer answer, IpNetwork proven) {
    state = State.ANSWERED;
    subnet = proven;
    sources.forEach(teller -> teller.toldAndAnswered++);
    if (answer.dialled()) {
      addresses = merged(List.of(answer.from().withoutPeer()), addresses);
    }
  }

  void failed() {
    state = State.FAILED;
    sources.forEach(teller -> teller.toldAndFailed++);
  }

  /** Adds a source. If the peer had failed, it is tried again at the new addresses. */
  void toldAgain(PeerAddresses told, Candidate teller) {
    if (sources.contains(teller)) {
      return;
    }
    if (!known && sources.size() < MAX_TELLERS) {
      sources.add(teller);
    }
    boolean news = !addresses.containsAll(told.addresses());
    if (news && state == State.FAILED && attempts < MAX_ATTEMPTS) {
      state = State.HEARD_OF;
      addresses = told.addresses();
    } else if (news && state == State.HEARD_OF) {
      addresses = merged(addresses, told.addresses());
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

  /** Whether all sources of this peer are distrusted. */
  boolean isDoubted() {
    for (Candidate teller : sources) {
      if (!teller.tellsLies()) {
        return false;
      }
    }
    return !known;
  }

  private boolean tellsLies() {
    return toldAndFailed >= PATIENCE && toldAndFailed > 3 * toldAndAnswered;
  }
}
