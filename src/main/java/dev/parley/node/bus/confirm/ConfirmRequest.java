package dev.parley.node.bus.confirm;

import dev.parley.protocol.records.SignedRecord;
import java.util.List;

/// Asks the peer-to-peer side to get records confirmed by a sibling.
///
/// @param records as this node has stored them, in the order in which they were applied
public record ConfirmRequest(List<SignedRecord> records) {

  /// How long a record waits for a confirmation.
  public static final long TIMEOUT_MILLIS = 1_000;

  public ConfirmRequest {
    records = List.copyOf(records);
  }

  /// One result for each record, in the same order.
  public record Answer(List<ConfirmResult> results) {

    public Answer {
      results = List.copyOf(results);
    }
  }
}
