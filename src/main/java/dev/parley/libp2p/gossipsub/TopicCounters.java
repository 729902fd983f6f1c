package dev.parley.libp2p.gossipsub;

import dev.parley.libp2p.pubsub.TopicScoring;
import dev.parley.libp2p.pubsub.TopicScoring.Counter;
import dev.parley.libp2p.pubsub.TopicScoring.MeshDeliveries;

/// One peer's score counters in one topic: P1 to P4 of GossipSub 1.1.
final class TopicCounters {

  /// The threshold below which a decayed counter is reset to zero.
  static final double NEARLY_ZERO = 0.01;

  private boolean inMesh;
  private long graftedAt;
  private double firstDeliveries;
  private double meshDeliveries;
  private double meshFailure;
  private double invalid;

  void grafted(long now) {
    inMesh = true;
    graftedAt = now;
  }

  /// Keeps the deficit of a peer that leaves the mesh (P3b), so leaving doesn't clear it.
  void pruned(TopicScoring scoring, long now) {
    double deficit = deficit(scoring.meshDeliveries(), now);
    meshFailure = Math.min(scoring.meshFailure().cap(), meshFailure + deficit * deficit);
    inMesh = false;
  }

  void firstDelivery(TopicScoring scoring) {
    firstDeliveries = Math.min(scoring.firstDeliveries().cap(), firstDeliveries + 1);
    meshDelivery(scoring);
  }

  /// Counts a delivery of a mesh peer within the time window.
  void meshDelivery(TopicScoring scoring) {
    if (inMesh) {
      meshDeliveries = Math.min(scoring.meshDeliveries().cap(), meshDeliveries + 1);
    }
  }

  void invalid(TopicScoring scoring) {
    invalid = Math.min(scoring.invalidMessages().cap(), invalid + 1);
  }

  void decay(TopicScoring scoring) {
    firstDeliveries = decay(firstDeliveries, scoring.firstDeliveries());
    meshFailure = decay(meshFailure, scoring.meshFailure());
    invalid = decay(invalid, scoring.invalidMessages());
    meshDeliveries = decay(meshDeliveries, scoring.meshDeliveries().decay());
  }

  private static double decay(double value, Counter counter) {
    return decay(value, counter.decay());
  }

  static double decay(double value, double factor) {
    double rest = value * factor;
    return rest < NEARLY_ZERO ? 0 : rest;
  }

  /// Clears the positive counters, when the peer disconnects.
  void clearPositive() {
    firstDeliveries = 0;
  }

  double score(TopicScoring scoring, long now) {
    double seconds = inMesh ? (now - graftedAt) / 1_000.0 : 0;
    double timeInMesh = Math.min(scoring.timeInMesh().cap(), seconds);
    double deficit = deficit(scoring.meshDeliveries(), now);
    double sum =
        scoring.timeInMesh().weight() * timeInMesh
            + scoring.firstDeliveries().weight() * firstDeliveries
            + scoring.meshDeliveries().weight() * deficit * deficit
            + scoring.meshFailure().weight() * meshFailure
            + scoring.invalidMessages().weight() * invalid * invalid;
    return scoring.weight() * sum;
  }

  private double deficit(MeshDeliveries expected, long now) {
    boolean active = inMesh && now - graftedAt > expected.activationMillis();
    return active && expected.isOn() ? Math.max(0, expected.threshold() - meshDeliveries) : 0;
  }
}
