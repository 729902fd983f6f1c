package dev.parley.node.bus.confirm;

/// Whether a sibling has confirmed a record, or why none has.
public enum ConfirmResult {
  /// A sibling has the record, as durably as its settings promise.
  REPLICATED,
  /// No sibling is connected, or all have stopped answering.
  ALONE,
  /// Every sibling that was asked has refused the record, or its connection broke.
  REFUSED,
  TIMEOUT,
  /// Too many records wait for a confirmation.
  OVERLOADED
}
