package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Records for the writer. The sender has verified their signatures.
///
/// @param records in the order in which they are to be applied
/// @param source where they come from
/// @param untilDurable whether to respond only when they would survive a power failure, according
///   to the durability setting; otherwise the response is sent when they are applied
/// @param caller with [Source#DEVICE], the user who re-uploads them; otherwise null
public record Submission(
    List<SignedRecord> records, Source source, boolean untilDurable, @Nullable Address caller) {

  public enum Source {
    /// From a client of this node. The writer checks permissions and assigns HLC timestamps.
    LOCAL,
    /// Like [#LOCAL], for membership ops that deliberately undo ops which the author has seen.
    UNDO,
    /// From another replica: timestamped by their origin, and stored without a permission check.
    REPLICA,
    /// Like [#REPLICA], for a sibling that waits for a confirmation. A record that has no effect
    /// without further ops of its group is stored, but gets [Refusal#STALE_PREV].
    SIBLING,
    /// Ops and messages that a device re-uploads after the node has lost them. They keep their HLC
    /// timestamps, but the writer checks permissions.
    DEVICE,
    /// Stored messages that a stream of committed messages has skipped, since their authors may not
    /// write in their groups. The writer logs each of them again as soon as an op authorizes it.
    SKIPPED;

    /// Whether the records come from a client, so that this node must gossip them.
    public boolean isClient() {
      return this == LOCAL || this == UNDO || this == DEVICE;
    }
  }

  /// The approximate size of a record without text and control.
  private static final int RECORD_BYTES = 512;

  /// The approximate size of one parent reference of an op.
  private static final int ID_BYTES = 68;

  public Submission {
    records = List.copyOf(records);
  }

  public Submission(List<SignedRecord> records, Source source, boolean untilDurable) {
    this(records, source, untilDurable, null);
  }

  /// The approximate memory of the records.
  public long bytes() {
    return records.stream().mapToLong(Submission::bytesOf).sum();
  }

  /// The approximate memory of a record.
  public static long bytesOf(SignedRecord record) {
    long bytes = (long) RECORD_BYTES + record.contentBytes();
    return record instanceof MemberOp op
        ? bytes + (long) ID_BYTES * op.prev().size() + (long) Character.BYTES * op.title().length()
        : bytes;
  }
}
