package dev.parley.node.bus;

import dev.parley.protocol.records.SignedRecord;
import java.util.List;

/// Published after a commit: the records that changed the store; none after a replay of a group.
/// Their authors need not be authorized, so they must not be passed on to an application.
public record Committed(List<SignedRecord> records) {

  public Committed {
    records = List.copyOf(records);
  }
}
