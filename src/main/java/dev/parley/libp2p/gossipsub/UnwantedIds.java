package dev.parley.libp2p.gossipsub;

/// The messages that a peer doesn't want (IDONTWANT); kept for two to four heartbeats, up to a
/// limit.
final class UnwantedIds {

  /// The maximum number of IDONTWANT ids per peer and generation. Further ones are ignored, so the
  /// peer may receive duplicates.
  static final int MAX_IDS = 4_096;

  /// The limit on the IDONTWANT ids of all peers per generation, divided equally among them.
  static final int MAX_ALL_IDS = 65_536;

  private static final int HEARTBEATS = 2;

  private LongSet young = new LongSet();
  private LongSet old = new LongSet();
  private int heartbeats;

  /// Adds an id; false if the limit is reached.
  ///
  /// @param peers the number of connected peers
  boolean add(long hash, int peers) {
    if (young.size() >= Math.min(MAX_IDS, MAX_ALL_IDS / Math.max(1, peers))) {
      return false;
    }
    young.add(hash);
    return true;
  }

  boolean contains(long hash) {
    return young.contains(hash) || old.contains(hash);
  }

  void heartbeat() {
    if (++heartbeats < HEARTBEATS) {
      return;
    }
    heartbeats = 0;
    if (young.size() + old.size() > 0) {
      old = young;
      young = new LongSet();
    }
  }
}
