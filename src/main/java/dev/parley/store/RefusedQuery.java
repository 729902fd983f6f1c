package dev.parley.store;

import dev.parley.bus.Refusal;

/** A query was refused. */
final class RefusedQuery extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final Refusal refusal;

  RefusedQuery(Refusal refusal, String detail) {
    super(detail, null, false, false);
    this.refusal = refusal;
  }

  Refusal refusal() {
    return refusal;
  }
}
