package dev.parley.node.store.db;

import dev.parley.node.bus.Refusal;

public final class RefusedQuery extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final Refusal refusal;

  public RefusedQuery(Refusal refusal, String detail) {
    super(detail, null, false, false);
    this.refusal = refusal;
  }

  public Refusal refusal() {
    return refusal;
  }
}
