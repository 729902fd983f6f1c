package dev.parley.node.http.api;

import dev.parley.node.bus.Outcome;
import dev.parley.node.http.request.Wait;

/// The durability status in the response to a write. For a batch, the first in this order
/// determines the HTTP status.
enum WriteStatus {
  /// Replication was requested, but no sibling has confirmed the record.
  NOT_REPLICATED(202, "committed"),
  REPLICATED(201, "replicated"),
  COMMITTED(201, "committed"),
  ACCEPTED(202, "accepted"),
  KNOWN(200, "known");

  private final int code;
  private final String word;

  WriteStatus(int code, String word) {
    this.code = code;
    this.word = word;
  }

  /// Determines a write's status. A retry with `wait=replicated` is treated like the first attempt,
  /// which may not have replicated.
  static WriteStatus of(Outcome outcome, Wait wait, boolean isConfirmed) {
    boolean isKnown = outcome.status() == Outcome.Status.KNOWN;
    return switch (wait) {
      case ACCEPTED -> isKnown ? KNOWN : ACCEPTED;
      case COMMITTED -> isKnown ? KNOWN : COMMITTED;
      case REPLICATED -> isConfirmed ? REPLICATED : NOT_REPLICATED;
    };
  }

  int code() {
    return code;
  }

  /// The member `status` in JSON.
  String word() {
    return word;
  }
}
