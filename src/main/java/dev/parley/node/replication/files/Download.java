package dev.parley.node.replication.files;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.files.FileRequest;
import dev.parley.node.bus.files.FileState;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The state of one file download: which peers have which missing pieces, and which requests are in
/// flight.
final class Download {

  static final int NONE = -2;

  /// The delay before a hedged request: a piece that a reader awaits is then also requested from
  /// another peer.
  static final long TAKEOVER_MILLIS = 2_000;

  private record Claim(PeerDownloader source, long at) {}

  private final LiveFile file;
  private final BitSet missing;
  private final Map<PeerDownloader, BitSet> offers = new LinkedHashMap<>();
  private final Map<Integer, Claim> claims = new HashMap<>();
  private boolean hasList;

  /// The read-ahead position: a reader is likely to want the pieces after its last one.
  private int position;

  Download(LiveFile file, FileState state) {
    this.file = file;
    this.missing = state.missing();
    this.hasList = state.hasList();
  }

  LiveFile file() {
    return file;
  }

  /// Merges in the pieces that the author has uploaded to this node meanwhile.
  void update(FileState state) {
    missing.and(state.missing());
    hasList |= state.hasList();
  }

  /// Notes that a peer has the list and these pieces.
  void offer(PeerDownloader source, BitSet pieces) {
    offers.put(source, pieces);
  }

  void withdraw(PeerDownloader source) {
    offers.remove(source);
  }

  List<PeerDownloader> sources() {
    return List.copyOf(offers.keySet());
  }

  boolean isOver() {
    return offers.isEmpty() && claims.isEmpty();
  }

  /// Whether the peer has anything that is still missing.
  boolean needs(PeerDownloader source) {
    return !hasList || requireNonNull(offers.get(source)).intersects(missing);
  }

  /// Whether the peer has this piece or list, and it is still missing.
  boolean needs(PeerDownloader source, int index) {
    if (index == FileRequest.LIST) {
      return !hasList;
    }
    return missing.get(index) && requireNonNull(offers.get(source)).get(index);
  }

  /// Returns the next piece to request from a peer, starting with the piece list; or [#NONE].
  int next(PeerDownloader source) {
    if (!hasList) {
      return claims.containsKey(FileRequest.LIST) ? NONE : FileRequest.LIST;
    }
    BitSet free = (BitSet) requireNonNull(offers.get(source)).clone();
    free.and(missing);
    claims.keySet().stream().filter(index -> index >= 0).forEach(free::clear);
    int ahead = free.nextSetBit(position);
    return free.isEmpty() ? NONE : ahead >= 0 ? ahead : free.nextSetBit(0);
  }

  /// Returns the piece or list to request from a peer on behalf of a waiting reader; or [#NONE].
  int nextFor(PeerDownloader source, int wanted, long now) {
    int index = hasList ? wanted : FileRequest.LIST;
    Claim claim = claims.get(index);
    boolean free = claim == null || claim.source() != source && now - claim.at() >= TAKEOVER_MILLIS;
    if (!free || !needs(source, index)) {
      return NONE;
    }
    position = Math.max(0, wanted);
    return index;
  }

  void claim(PeerDownloader source, int index, long now) {
    claims.put(index, new Claim(source, now));
  }

  void release(PeerDownloader source, int index) {
    claims.computeIfPresent(index, (_, claim) -> claim.source() == source ? null : claim);
  }

  void stored(int index) {
    if (index == FileRequest.LIST) {
      hasList = true;
    } else {
      missing.clear(index);
    }
  }
}
