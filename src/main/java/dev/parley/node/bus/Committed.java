package dev.parley.node.bus;

import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;

/** Published after a commit: the records that changed the store. */
public record Committed(List<SignedRecord> records) implements CommittedMessages {

  public Committed {
    records = List.copyOf(records);
  }

  @Override
  public List<SignedMessage> messages() {
    return records.stream()
        .filter(SignedMessage.class::isInstance)
        .map(SignedMessage.class::cast)
        .toList();
  }
}
