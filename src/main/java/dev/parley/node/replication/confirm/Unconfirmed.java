package dev.parley.node.replication.confirm;

import dev.parley.node.bus.confirm.ConfirmResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/// A record that waits for the first confirmation of the siblings that were asked.
final class Unconfirmed {

  private final byte[] encoded;
  private final Promise<ConfirmResult> result = Promise.promise();

  /// The number of siblings that may still acknowledge the record.
  private int remaining;

  Unconfirmed(byte[] encoded, int siblings) {
    this.encoded = encoded;
    this.remaining = siblings;
  }

  byte[] encoded() {
    return encoded;
  }

  Future<ConfirmResult> result() {
    return result.future();
  }

  void confirmed() {
    result.tryComplete(ConfirmResult.REPLICATED);
  }

  /// Notes that one sibling will not acknowledge the record.
  void refused() {
    if (--remaining == 0) {
      result.tryComplete(ConfirmResult.REFUSED);
    }
  }

  void timedOut() {
    result.tryComplete(ConfirmResult.TIMEOUT);
  }
}
