package dev.parley.node.bus;

import dev.parley.protocol.SignedRecord;
import java.util.List;

/** Published after a commit: the records that changed the store. */
public record Committed(List<SignedRecord> records) {

  public Committed {
    records = List.copyOf(records);
  }
}
