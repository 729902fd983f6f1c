package dev.parley.bus;

import dev.parley.protocol.Message;
import dev.parley.protocol.SignedRecord;
import java.util.List;

/**
 * Records for the writer. The sender has verified their signatures.
 *
 * @param records in the order in which they are to be applied
 * @param source where they come from
 * @param untilDurable whether to answer only when they would survive a power failure, as far as the
 *     durability setting goes; otherwise the answer comes when they are applied
 */
public record Submission(List<SignedRecord> records, Source source, boolean untilDurable) {

  /** Where records come from. */
  public enum Source {
    /** From a client of this node. The writer checks permissions and assigns HLC timestamps. */
    LOCAL,
    /** The same for membership ops that take back on purpose what the author has seen. */
    UNDO,
    /** From another replica: stamped by their origin, stored whatever their authority. */
    REPLICA
  }

  /** The approximate size of a record without text and control. */
  private static final int RECORD_BYTES = 512;

  public Submission {
    records = List.copyOf(records);
  }

  /** The approximate memory of the records. */
  public long bytes() {
    long bytes = (long) RECORD_BYTES * records.size();
    for (SignedRecord record : records) {
      if (record instanceof Message message) {
        bytes += message.textUtf8().length + message.control().length();
      }
    }
    return bytes;
  }
}
