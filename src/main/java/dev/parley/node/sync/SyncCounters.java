package dev.parley.node.sync;

import dev.parley.node.bus.network.NetworkState;

/// Counters of all sessions. Confined to one event loop.
final class SyncCounters {

  long sessions;
  long failures;
  long equal;
  long missingHere;
  long missingThere;
  long stored;
  long refused;
  long pushed;
  long bytes;
  long roundTrips;

  void compared(SyncReport report) {
    equal += report.equal() ? 1 : 0;
    missingHere += report.missing();
    missingThere += report.surplus();
    pushed += report.pushed();
  }

  NetworkState.Sync state(long signatureChecks) {
    return new NetworkState.Sync(
        sessions,
        failures,
        equal,
        missingHere,
        missingThere,
        stored,
        refused,
        pushed,
        bytes,
        roundTrips,
        signatureChecks);
  }
}
